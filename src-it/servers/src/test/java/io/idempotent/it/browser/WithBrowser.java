// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that look at a page. They are skipped where there is no browser. */
public abstract class WithBrowser {
    /** Whether pictures for the documentation are taken, which show more than a test needs. */
    protected static final boolean ARE_PICTURES_WANTED = System.getProperty("pictures") != null;

    /** Where the documentation has its pictures; else they go to the build's directory. */
    private static final Path PICTURES = Path.of(System.getProperty("pictures", "target/pictures"));

    /** Not an assumption, after which the subclasses would close what they have never opened. */
    @RegisterExtension
    static final ExecutionCondition INSTALLED = context -> Browser.program().isPresent()
            ? ConditionEvaluationResult.enabled("Chromium is there")
            : ConditionEvaluationResult.disabled(Browser.MISSING);

    protected Browser browser;

    @BeforeEach
    void startBrowser(TestInfo test) {
        browser = Browser.start(test);
    }

    @AfterEach
    void endBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    /** Checks that nothing must be scrolled sideways, on a phone or a desktop, and leaves a picture of each for review. */
    protected final void checkBothWidths(String name) {
        checkBothWidths(browser, name);
    }

    public static void checkBothWidths(Browser tab, String name) {
        for (int width : List.of(320, 1200)) {
            tab.look(width, 800, "light");
            tab.value("document.activeElement.scrollIntoView({ block: 'center' })");
            tab.picture(Path.of("target/states", name + "-" + width + ".png"));
            assertThat(tab.isTrue("[...document.querySelectorAll('html, dialog')]"
                            + ".every((box) => box.scrollWidth <= box.clientWidth)"))
                    .as("%s fits %d pixels", name, width)
                    .isTrue();
        }
    }

    protected final void picture(String name) {
        browser.picture(PICTURES.resolve(name + ".png"));
    }
}
