// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.browser.Browser;
import io.idempotent.it.browser.WebDriverPage;
import io.idempotent.it.forms.HistoryContract.BackForwardCache;
import io.idempotent.testing.Page;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

import static org.assertj.core.api.Assertions.assertThat;

/** On each form of the manual, one intended order is one row, another is another row, and the page tells the truth. */
@Tag("slow")
class FormsIT {
    private static final String PAGES_IN_MEMORY = "browser.sessionhistory.max_total_viewers";

    @AutoClose
    private static Browser browser;

    @AutoClose
    private static RunningShop shop;

    @BeforeAll
    static void start(TestInfo test) throws IOException {
        browser = Browser.start(test);
        shop = RunningShop.startWithMojarra();
    }

    @Nested
    class OnMojarra extends FormContract {
        OnMojarra() {
            super(FormsIT.shop, browser, form -> true);
        }
    }

    @Nested
    @Tag("nightly")
    class OnMyFaces extends FormContract {
        OnMyFaces() throws IOException {
            super(RunningShop.startWithMyFaces(), browser, Form::isFaces);
        }

        @AfterAll
        void stopServer() {
            this.shop.close();
        }
    }

    @Nested
    class Pages extends PagesContract {
        Pages() {
            super(FormsIT.shop, browser);
        }
    }

    @Nested
    class HistoryOfChromium extends HistoryContract {
        HistoryOfChromium() {
            super(shop, BackForwardCache.ON, Browser::start);
        }
    }

    @Nested
    class HistoryOfChromiumWithoutMemory extends HistoryContract {
        HistoryOfChromiumWithoutMemory() {
            super(shop, BackForwardCache.OFF, test -> Browser.start(test, "--disable-back-forward-cache"));
        }
    }

    @Nested
    @Tag("nightly")
    class HistoryOfFirefox extends HistoryContract {
        HistoryOfFirefox() {
            super(shop, BackForwardCache.ON, _ -> WebDriverPage.inFirefox(Map.of(PAGES_IN_MEMORY, 5)));
        }
    }

    @Nested
    @Tag("nightly")
    class HistoryOfFirefoxWithoutMemory extends HistoryContract {
        HistoryOfFirefoxWithoutMemory() {
            super(shop, BackForwardCache.OFF, _ -> WebDriverPage.inFirefox(Map.of(PAGES_IN_MEMORY, 0)));
        }
    }

    @Nested
    class InChromium extends BrowserClientContract {
        InChromium() {
            super(shop, browser::newTab);
        }
    }

    @Nested
    @Tag("nightly")
    class InFirefox extends BrowserClientContract {
        InFirefox() {
            super(shop, () -> WebDriverPage.inFirefox(Map.of()));
        }
    }

    @Nested
    @Tag("nightly")
    class InWebKit extends BrowserClientContract {
        InWebKit() {
            super(shop, WebDriverPage::inWebKit);
        }
    }

    @Test
    void recipe_listsExactlyTheExemptions() throws IOException {
        assertThat(Page.source("docs/tasks/form.md")
                        .lines()
                        .dropWhile(line -> !line.startsWith("|"))
                        .takeWhile(line -> line.startsWith("|"))
                        .skip(2))
                .containsExactlyElementsOf(Stream.of(Situation.values())
                        .filter(situation -> !situation.exempt.isEmpty())
                        .map(FormsIT::tableRow)
                        .toList());
    }

    private static String tableRow(Situation situation) {
        return Stream.of(Form.Key.values())
                .map(key -> describeOutcome(situation, key))
                .collect(Collectors.joining(" | ", "| " + situation.words + " | ", " |"));
    }

    private static String describeOutcome(Situation situation, Form.Key key) {
        if (Stream.of(Form.values()).noneMatch(form -> form.key == key && situation.appliesTo(form))) {
            return "-";
        }
        return situation.exempt.contains(key) ? "**orders twice**" : "safe";
    }

    @Test
    void guide_hasTheShopsPageAndScript() throws IOException {
        String page = Files.readString(RunningShop.SOURCES.resolve("webapp/order.html"));
        String form = page.substring(page.indexOf("<form"));
        String script =
                Files.readString(RunningShop.SOURCES.resolve("webapp/order.js")).replace("api/", "");

        assertThat(Page.source("docs/snippets/tutorial/order.html"))
                .endsWith(form.replace("api/", "").replace(" src=\"order.js\">", ">\n" + script));
    }
}
