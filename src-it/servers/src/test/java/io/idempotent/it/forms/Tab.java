// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import jakarta.json.JsonObject;

import io.idempotent.it.browser.Browser;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** What a customer does and sees in one tab. */
record Tab(Browser browser, Form form, Network network, RunningShop shop) {
    private static final String CLICK = "document.querySelector('button, [type=submit]').click()";
    private static final String LOADED = "document.readyState === 'complete'";
    private static final String ARTICLE = "document.querySelector('[name$=article]')";
    private static final Pattern CONFIRMATION = Pattern.compile("Ordered: (\\d+)");

    /** The browser sends these credentials from now on, as it does after a login in any tab. */
    Tab logIn(String user) {
        String credentials = Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
        browser.send("Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Basic " + credentials)));
        return this;
    }

    Tab open() {
        return visit(form.path);
    }

    Tab visit(String path) {
        return navigate(() -> browser.send(
                "Page.navigate", Map.of("url", network.address(path).toString())));
    }

    /** On the response to a POST, this also confirms that the form is to be sent again. */
    Tab reload() {
        return navigate(() -> browser.send("Page.reload", Map.of()));
    }

    /** Uses the browser's own history. A script in the page could be destroyed before it has returned its result. */
    Tab back(int pages) {
        JsonObject history = browser.send("Page.getNavigationHistory", Map.of());
        JsonObject earlier = history.getJsonArray("entries").getJsonObject(history.getInt("currentIndex") - pages);
        return navigate(() -> browser.send("Page.navigateToHistoryEntry", Map.of("entryId", earlier.getInt("id"))));
    }

    private Tab navigate(Runnable step) {
        markPage();
        step.run();
        browser.await("!window.isLeft && " + LOADED);
        return this;
    }

    /** The browser can bring the same page back from its memory, which must then count as the next one. */
    private void markPage() {
        browser.value("window.isLeft = true; addEventListener('pageshow', () => window.isLeft = false)");
    }

    Tab enter(String article) {
        return enter(article, "5");
    }

    /** The amount field then takes any text, so that the server must reject a wrong one. */
    Tab enter(String article, String amount) {
        browser.value(
                "%s.value = '%s'; void Object.assign(document.querySelector('[name$=amount]'), {type: 'text', value: '%s'})"
                        .formatted(ARTICLE, article, amount));
        return this;
    }

    boolean isEmpty() {
        return browser.text(ARTICLE + ".value").isEmpty();
    }

    /** Gives this answer whenever the page asks whether to send a new request. */
    Tab answer(boolean agrees) {
        browser.value("void (window.confirm = () => " + agrees + ")");
        return this;
    }

    Tab click(String id) {
        return navigate(() -> browser.value("document.getElementById('" + id + "').click()"));
    }

    Tab click() {
        return beginClick().awaitResponse();
    }

    Tab beginClick() {
        markPage();
        browser.value(CLICK);
        return this;
    }

    /** The page itself clicks again, because the browser takes no command while it waits for a form's response. */
    void clickTwice(Runnable between) {
        markPage();
        browser.value("%s; void fetch('%s').then(() => { %1$s; window.hasClickedTwice = true; })"
                .formatted(CLICK, Network.BEFORE_SECOND_CLICK));
        between.run();
        network.secondClick.countDown();
        if (form.hasScript()) {
            browser.await("window.hasClickedTwice");
        } else {
            Eventually.holds(RunningShop.TIMEOUT, () -> network.sentOrders.get() == 2);
        }
    }

    Tab awaitResponse() {
        browser.await(
                form.hasScript()
                        ? "document.querySelector('output').value !== 'Sending'"
                        : "!window.isLeft && " + LOADED);
        return this;
    }

    /** Sends the same order after an error: by a click on a page with a script, and otherwise by a reload. */
    Tab retry() {
        return form.hasScript() ? click() : reload();
    }

    /** Places an order whose response never arrives. The page or the browser must say so. */
    Tab loseResponse(String article) {
        network.losesResponses = true;
        enter(article).click().shows(form.hasScript() ? "Not confirmed" : "ERR_");
        network.losesResponses = false;
        return this;
    }

    Tab order(String article) {
        return enter(article).click().confirms(article);
    }

    /** The page must show the id of the newest row, which must be for this article. */
    Tab confirms(String article) {
        Matcher confirmation = CONFIRMATION.matcher(text());
        assertThat(confirmation.find()).as("a confirmation in: %s", text()).isTrue();
        assertThat(shop.query("SELECT id || ' ' || orderno FROM booking ORDER BY id"))
                .endsWith(confirmation.group(1) + " " + article);
        return this;
    }

    /** The page must show this message, and no confirmation. */
    Tab shows(String pattern) {
        assertThat(text()).containsPattern(pattern).doesNotContainPattern(CONFIRMATION);
        return this;
    }

    boolean hasConfirmation() {
        return CONFIRMATION.matcher(text()).find();
    }

    private String text() {
        return browser.text("document.body.innerText");
    }
}
