// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import jakarta.json.JsonObject;

import io.idempotent.it.browser.Browser;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** What a customer does and sees in one tab. */
record Tab(Browser browser, Form form, Network network, RunningShop shop) {
    /** More pages than Chromium holds in memory for Back. */
    private static final int OTHER_PAGES = 8;

    private static final List<String> ROWS = List.of("tea", "milk", "jam");
    private static final String BUTTON =
            "(document.querySelectorAll('[id$=submit]')[window.row ?? 0] ?? document.querySelector('button, [type=submit]'))";
    private static final String CLICK =
            "(document.getElementById('order:address') ?? {}).value ||= 'home'; " + BUTTON + ".click()";
    private static final String LOADED = "document.readyState === 'complete'";
    private static final String ARTICLE = BUTTON + ".form.querySelector('[name$=article]')";
    private static final String AMOUNT = BUTTON + ".form.querySelector('[name$=amount]')";
    /** A redirect does not count as a response, because the next page must load first. */
    private static final String COUNT_AJAX_RESPONSES = """
            window.awaitedResponses = 0;
            window.countClick ??= () => window.awaitedResponses++;
            document.addEventListener("click", countClick, true);
            window.realSend ??= XMLHttpRequest.prototype.send;
            XMLHttpRequest.prototype.send = function (body) {
              this.addEventListener("loadend", () => {
                if (!this.responseText.includes("<redirect")) window.awaitedResponses--;
              });
              realSend.call(this, body);
            };
            null""";

    private static final Pattern CONFIRMATION = Pattern.compile("Order (\\d+) is placed: (.*?)\\.");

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

    /** Goes back after so many other pages that the browser must load the page again. */
    Tab backFromAfar(int pages) {
        for (int page = 0; page < OTHER_PAGES; page++) {
            visit("index.html?page=" + page);
        }
        return back(OTHER_PAGES + pages);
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
        browser.value(COUNT_AJAX_RESPONSES);
    }

    /** Puts the article into the basket, chooses its row, or types it. */
    Tab enter(String article) {
        if (form.key == Form.Key.BASKET) {
            return click("add:" + article).visit("index.html").open();
        }
        if (form.hasRows()) {
            browser.value("window.row = " + ROWS.indexOf(article));
        }
        return form.hasInputs() ? enter(article, "5") : this;
    }

    /** The amount field then takes any text, so that the server must reject a wrong one. */
    Tab enter(String article, String amount) {
        browser.value("%s.value = '%s'; void Object.assign(%s, {type: 'text', value: '%s'})"
                .formatted(ARTICLE, article, AMOUNT, amount));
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

    /** Clicks each button in turn, and waits for its response, with or without Ajax. */
    Tab press(String... ids) {
        for (String id : ids) {
            markPage();
            browser.value("document.getElementById('" + id + "').click()");
            awaitResponse();
        }
        return this;
    }

    /** Clicks an Ajax button that orders nothing, and must replace the order's form. */
    Tab redrawBy(String id) {
        markPage();
        browser.value(BUTTON + ".isOld = true");
        browser.value("document.querySelector('[id$=" + id + "]').click()");
        assertThat(awaitResponse().browser.isTrue("!" + BUTTON + ".isOld")).isTrue();
        return this;
    }

    String readFormId() {
        return browser.text(BUTTON + ".form.querySelector('[name$=formId]').value");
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
        network.sentOrders.set(0);
        network.respondedOrders.set(0);
        markPage();
        browser.value("%s; void fetch('%s').then(() => { %1$s; window.hasClickedTwice = true; })"
                .formatted(CLICK, Network.BEFORE_SECOND_CLICK));
        between.run();
        network.secondClick.countDown();
        if (!form.navigates()) {
            browser.await("window.hasClickedTwice");
        } else {
            Eventually.holds(RunningShop.TIMEOUT, () -> network.sentOrders.get() == 2);
        }
    }

    Tab awaitResponse() {
        browser.await(
                form.hasScript()
                        ? "document.querySelector('output').value !== 'Sending'"
                        : "window.isLeft ? window.awaitedResponses === 0 : " + LOADED);
        return this;
    }

    /** Sends the same order after an error: by a click on a page with a script, and otherwise by a reload. */
    Tab retry() {
        return form.navigates() ? reload() : click();
    }

    /** Places an order whose response never arrives. */
    Tab loseResponse(String article) {
        enter(article);
        network.losesResponses = true;
        click().showsFailure();
        network.losesResponses = false;
        return this;
    }

    /** The page or the browser must report a lost response. Only Ajax in Faces leaves the page as it was. */
    Tab showsFailure() {
        if (form.hasAjax()) {
            assertThat(hasConfirmation()).isFalse();
            return this;
        }
        return shows(form.hasScript() ? "Not confirmed" : "ERR_");
    }

    /** Submits an earlier order again. The customer fills in a form again, but does not refill a basket. */
    Tab resubmit(String article) {
        if (form.key != Form.Key.BASKET) {
            return order(article);
        }
        return text().contains("In the basket: nothing")
                ? click().shows("Your basket is empty")
                : click().confirms(article);
    }

    Tab order(String article) {
        return enter(article).click().confirms(article);
    }

    /** The page must show the id and the contents of the newest order, which must be for this article. */
    Tab confirms(String article) {
        Matcher confirmation = CONFIRMATION.matcher(text());
        assertThat(confirmation.find())
                .as("a confirmation in: %s%nThe browser's errors: %s", text(), browser.listErrors())
                .isTrue();
        assertThat(shop.query("SELECT id || ' ' || contents FROM customerorder ORDER BY id"))
                .endsWith(confirmation.group(1) + " " + confirmation.group(2));
        assertThat(confirmation.group(2).replaceAll("\\d+ × ", "")).isEqualTo(article);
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

    String host() {
        return network.address("").getHost();
    }

    String text() {
        return browser.text("document.body.innerText");
    }
}
