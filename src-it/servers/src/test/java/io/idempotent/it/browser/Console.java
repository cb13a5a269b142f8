// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.net.URI;

import static io.idempotent.it.browser.Browser.Key.ENTER;
import static io.idempotent.it.browser.Browser.Key.TAB;
import static org.assertj.core.api.Assertions.assertThat;

/** The console, as somebody on call uses it: with the keyboard alone. */
public final class Console {
    static final String NONE_IN_DOUBT = "document.querySelectorAll('#doubts tbody tr').length === 0";
    static final String ONE_IN_DOUBT = "document.querySelectorAll('#doubts tbody tr').length === 1";
    private static final String FOCUSED = "document.activeElement";

    private Console() {}

    /**
     * Opens it, and says of the only call in doubt that it did not happen.
     *
     * @param browser to open it in
     * @param address of the console, or of a page that leads there
     * @param operation of the call
     */
    public static void free(Browser browser, URI address, String operation) {
        browser.open(address, ONE_IN_DOUBT);

        pressUntil(browser, TAB, FOCUSED + ".closest('#doubts') && " + FOCUSED + ".tagName === 'BUTTON'");
        browser.press(ENTER);
        browser.await("document.querySelector('dialog').open && " + FOCUSED + ".id === 'why'");
        // Enter in the field presses none of the buttons.
        browser.press(ENTER);
        browser.type("the other side has no such call");
        pressUntil(browser, TAB, FOCUSED + ".value === 'free'");
        browser.press(ENTER);

        browser.await("!document.querySelector('dialog').open && " + NONE_IN_DOUBT);
        browser.awaitVisible("#doubts-outcome", "released. The next delivery runs.");
        assertThat(browser.read("#doubts-outcome")).startsWith(operation);
        assertThat(browser.text(FOCUSED + ".id")).isEqualTo("doubts-outcome");
        browser.assertClean(address);
    }

    /** Searches the open console for one call, and applies an action to it. */
    public static void findAndDecide(Browser console, String searched, String action) {
        console.fill("#part", searched);
        console.press(ENTER);
        console.await("document.querySelector('#calls-status').textContent.startsWith('Found 1 call')");
        WithConsole.openFirst(console, "calls");
        WithConsole.choose(console, action);
        console.await("!document.querySelector('dialog').open");
    }

    /** Applies an action to each call in doubt of the sample, through the API that the open console uses. */
    public static void settleAll(Browser console, String action) {
        console.value("""
                (async () => {
                  const records = location.origin + "/api/idempotent/records";
                  const headers = { "Content-Type": "application/json", "X-Requested-By": "test" };
                  const body = JSON.stringify({ why: "settled by a test", result: {} });
                  for (;;) {
                    const left = (await (await fetch(records)).json()).records;
                    if (left.length === 0) {
                      return;
                    }
                    for (const record of left) {
                      await fetch(records + "/" + record.id + "/%s", { method: "POST", headers, body });
                    }
                  }
                })()""".formatted(action));
    }

    private static void pressUntil(Browser browser, Browser.Key key, String condition) {
        for (int presses = 0; presses < 10; presses++) {
            browser.press(key);
            if (browser.isTrue(condition)) {
                return;
            }
        }
        throw new AssertionError("Not reached with " + key + ": " + condition);
    }
}
