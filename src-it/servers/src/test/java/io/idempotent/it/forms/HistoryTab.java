// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import io.idempotent.it.browser.ScriptedPage;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** Moves through the history of one tab by scripts alone, which every browser can run. */
record HistoryTab(ScriptedPage page, Network network) {
    HistoryTab visit(String path) {
        page.load(network.address(path));
        return this;
    }

    HistoryTab back(int pages) {
        return navigate("history.go(" + -pages + ")");
    }

    HistoryTab reload() {
        return navigate("location.reload()");
    }

    HistoryTab follow(String path) {
        return navigate("Object.assign(document.createElement('a'), {href: '" + path + "'}).click()");
    }

    /** Fills in the form, submits it, and returns the text of the next page. */
    String order(String article) {
        page.text("document.querySelector('[name$=article]').value = '" + article + "'");
        page.text("document.querySelector('[name$=amount]').value = 5");
        navigate("document.querySelector('button, [type=submit]').click()");
        return page.text("document.body.innerText");
    }

    String readFormId() {
        return page.text("document.querySelector('[name$=formId]').value");
    }

    /** Each document has its own time origin, which it retains in the back/forward cache. */
    private HistoryTab navigate(String script) {
        String left = page.text("setTimeout(() => " + script + ", 20); String(performance.timeOrigin)");
        assertThat(Eventually.becomesTrue(RunningShop.TIMEOUT, () -> hasLoadedAnotherThan(left)))
                .as(script)
                .isTrue();
        return this;
    }

    private boolean hasLoadedAnotherThan(String left) {
        try {
            String loaded = page.text("document.readyState === 'complete' && String(performance.timeOrigin)");
            return !loaded.isEmpty() && !loaded.equals(left);
        } catch (IllegalStateException | ClassCastException pageIsBeingLeft) {
            return false;
        }
    }
}
