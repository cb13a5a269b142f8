// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import io.idempotent.testing.Eventually;
import org.assertj.core.api.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/** What happens on a page that calls {@code fetchOnce}, how many rows that must leave, and how often the user is asked. */
enum JsonSituation {
    DOUBLE_CLICK(1, 0, page -> page.click("bob", "bob").shows("bob", "Paid.")),
    DOUBLE_CLICK_ON_A_FAST_SERVER(1, 0, page -> page.call("await post('api/any'), post('api/any')", "201", "201")),
    DOUBLE_CLICK_WITH_TOKENS(1, 0, page -> page.call(order() + "," + order(), "200", "200")),
    DOUBLE_CLICK_WITH_TRACE_HEADERS(
            1,
            0,
            page -> page.call(
                    "...[1, 2].map((id) => post('api/any', {headers: {'X-Trace': id}}))", "201", "201 replayed")),
    TWO_USERS_AT_ONCE(2, 0, page -> page.logOut().call("""
            ...["ann", "bob"].map((user) =>
                post("api/any", {headers: {Authorization: "Basic " + btoa(user + ":any")}}))""", "201", "201")),
    /** The worker responds to a GET by sending its queue. */
    ORDERS_IN_AN_OFFLINE_QUEUE(3, 2, page -> {
        page.agreeToANewRequest().run("""
                new Promise((resolve, reject) => {
                  navigator.serviceWorker.oncontrollerchange = () => resolve();
                  navigator.serviceWorker.register("offline-queue.js").catch(reject);
                })""");
        for (String body : List.of("a", "a", "b", "c")) {
            page.call("post('api/any?queue', {body: '" + body + "'})", "TypeError");
        }
        page.call("(await fetch('api/any?queue')).text()", "201", "201", "201", "201");
        page.run("navigator.serviceWorker.ready.then((worker) => worker.unregister())");
    }),
    SAME_PAYMENT_LATER(2, 0, page -> page.pay("bob", "Paid.").letASecondPass().pay("bob", "Paid.")),
    OTHER_PAYMENT_AT_ONCE(2, 0, page -> page.pay("bob", "Paid.").enter("bob", 6).pay("bob", "Paid.")),
    TWO_LIST_ROWS(2, 0, page -> page.click("bob", "eve").shows("bob", "Paid.").shows("eve", "Paid.")),
    OTHER_ROW_AFTER_A_LOST_RESPONSE(
            2, 0, page -> page.payAndLoseResponse("bob").pay("eve", "Paid.").pay("bob", "earlier click")),
    EQUAL_REQUESTS_OF_TWO_ACTIONS(
            2,
            0,
            page -> page.call("post('api/any', {}, {action: 1}), post('api/any', {}, {action: 2})", "201", "201")),
    TWO_ROWS_WITHOUT_ACTIONS(
            2, 1, page -> page.agreeToANewRequest().call("post('api/any?row=1'), post('api/any?row=2')", "201", "201")),
    EDIT_BEFORE_THE_RESPONSE(
            1,
            1,
            page -> page.call(
                    "...['a', 'b', 'a'].map((body) => post('api/any', {body}))",
                    "201",
                    "AlreadySubmitted",
                    "AlreadySubmitted")),
    RELOAD_AFTER_A_LOST_RESPONSE(
            1, 0, page -> page.payAndLoseResponse("bob").reload().pay("bob", "earlier click")),
    LOGIN_BETWEEN_TWO_TRIES(
            1,
            0,
            page -> page.payAndLoseResponse("bob")
                    .rejectWith(401)
                    .pay("bob", "error 401")
                    .logIn()
                    .pay("bob", "earlier click")),
    GUEST_LOGS_IN(
            1,
            1,
            page -> page.logOut()
                    .callAndLoseResponse("post('api/any')")
                    .logIn()
                    .call("post('api/any', {}, {user: 'ann'})", "AlreadySubmitted")),
    /** The recipe warns of this second row. */
    GUEST_LOGS_IN_WITHOUT_THE_OPTION_USER(
            2, 0, page -> page.logOut().payAndLoseResponse("bob").logIn().pay("bob", "Paid.")),
    RETRY_AT_ONCE_AFTER_401(
            1,
            0,
            page -> page.call("await post('api/any', {headers: {'X-Reject': 401}}), post('api/any')", "401", "201")),
    EDIT_AFTER_A_LOST_RESPONSE(
            1,
            2,
            page -> page.payAndLoseResponse("bob")
                    .enter("bob", 6)
                    .click("bob", "bob")
                    .shows("bob", "may have succeeded")
                    .pay("bob", "may have succeeded")
                    .enter("bob", 5)
                    .pay("bob", "earlier click")),
    INTENDED_PAYMENT_AFTER_A_LOST_RESPONSE(
            2,
            1,
            page -> page.payAndLoseResponse("bob")
                    .enter("bob", 6)
                    .agreeToANewRequest()
                    .pay("bob", "Paid.")),
    EDITED_QUERY_AND_OWN_DIALOG(
            1,
            0,
            page -> page.callAndLoseResponse("post('api/any?amount=5')")
                    .call("post('api/any?amount=6', {}, {confirmNew: async () => false})", "AlreadySubmitted")),
    EDIT_AFTER_A_REQUEST_THAT_NEVER_RAN(
            1,
            0,
            page -> page.rejectWith(502)
                    .pay("bob", "error 502")
                    .logIn()
                    .enter("bob", 6)
                    .pay("bob", "Paid.")),
    OTHER_CARD_AFTER_A_DECLINE(
            2, 0, page -> page.call("await post('api/any?status=402'), post('api/any')", "402", "201")),
    OTHER_CARD_AFTER_A_LOST_DECLINE(
            2,
            0,
            page -> page.callAndLoseResponse("post('api/any?status=402')")
                    .call("await post('api/any?status=402'), post('api/any')", "402 replayed", "201")),
    STORED_SERVER_ERROR(1, 1, page -> {
        String call = "post('api/any?status=500')";
        page.call(call, "500").call(call, "AlreadySubmitted");
    }),
    REDIRECT(1, 0, page -> {
        String call = "post('api/any?status=303')";
        page.call(call, "TypeError").call(call, "TypeError");
    }),
    ANOTHER_ORIGIN(
            2,
            0,
            page -> page.moveToAnotherOrigin()
                    .payAndLoseResponse("bob")
                    .pay("bob", "earlier click")
                    .call(order(), "200")),
    ANOTHER_ORIGIN_WITHOUT_EXPOSED_HEADERS(1, 0, page -> {
        page.network.exposesHeaders = false;
        page.moveToAnotherOrigin();
        try (Connection stall = page.shop.stallOrders()) {
            page.run("window.first = " + order() + "; null");
            page.shop.awaitStalledOrder();
            page.network.proxy.breakConnections();
            // Chromium may send the request again by itself, so that even the first call gets 409.
            page.run("first").call(order(), "409");
        }
        page.shop.awaitEndOfOrders();
        page.run("(async () => { while ((window.last = await " + order() + ") === '409'); })()")
                .call("last", "200");
    }),
    /** Neither byte is valid UTF-8, so the two files would be equal as text. */
    FILES(
            2,
            0,
            page -> page.call(
                    "post('api/any', {body: upload(254)}), await post('api/any', {body: upload(254)}),"
                            + "post('api/any', {body: upload(255)})",
                    "201",
                    "201",
                    "201")),
    FILE_AFTER_A_LOST_RESPONSE(1, 1, page -> {
        String call = "post('api/any', {body: upload(1)})";
        page.callAndLoseResponse(call)
                .call("post('api/any', {body: upload(2)})", "AlreadySubmitted")
                .call(call, "201 replayed");
    }),
    REQUEST_OBJECT(
            1,
            0,
            page -> page.callAndLoseResponse("post(new Request('api/any', {method: 'POST', body: 'a'}))")
                    .call("post(new URL('api/any', location), {body: 'a'})", "201 replayed")),
    ABORT(1, 0, page -> {
        page.network.responses = new CountDownLatch(1);
        page.run("window.abort = new AbortController(); window.first = post('api/any', {signal: abort.signal}); null");
        Eventually.holds(RunningShop.TIMEOUT, () -> page.network.respondedOrders.get() == 1);
        page.run("abort.abort(); window.second = post('api/any'); null");
        page.network.responses.countDown();
        page.call("first, second", "AbortError", "201 replayed");
    }),
    NO_SESSION_STORAGE(
            1,
            0,
            page -> page.run("void Object.defineProperty(window, 'sessionStorage', {get() { throw Error(); }})")
                    .payAndLoseResponse("bob")
                    .pay("bob", "earlier click")),
    NO_FUNCTIONS_THAT_NEED_HTTPS(
            1,
            0,
            page -> page.run("delete Crypto.prototype.randomUUID; delete Crypto.prototype.subtle")
                    .pay("bob", "Paid.")),
    SAME_PAYMENT_HOURS_AFTER_A_LOST_RESPONSE(
            2,
            1,
            page -> page.payAndLoseResponse("bob")
                    .letHoursPass()
                    .agreeToANewRequest()
                    .pay("bob", "Paid.")),
    RETRY_HOURS_AFTER_A_LOST_RESPONSE(
            1, 1, page -> page.payAndLoseResponse("bob").letHoursPass().pay("bob", "earlier click")),
    /** The user is asked, because the age of such a key is unknown. */
    KEY_THAT_THE_COPY_OF_1_5_0_HAS_STORED(1, 1, page -> {
        page.run("""
                sessionStorage[`fetchOnce POST ${origin}/shop/api/any`] = '{"key":"0123456789abcdef","user":null}';
                fetch("api/any", {method: "POST", headers: {"Idempotency-Key": "0123456789abcdef"}})""");
        page.call("post('api/any')", "201 replayed");
    }),
    OWN_KEY_HEADER(1, 0, page -> {
        String call = """
                post("api/accounts/bob/deposits",
                    {headers: {"Content-Type": "application/json"}, body: '{"amount": 5}'},
                    {keyHeader: "X-Idempotency-Key"})""";
        page.callAndLoseResponse(call).call(call, "204 replayed");
    }),
    REFERRER_POLICY(2, 0, page -> {
        page.call("post('api/any', {body: 'a'})", "201");
        assertThat(page.network.lastOrder).contains("Referer:");
        page.call("post('api/any', {body: 'b', referrerPolicy: 'no-referrer'})", "201");
        assertThat(page.network.lastOrder).doesNotContain("Referer:");
    }),
    /** WebKit cannot compare these requests, and so asks. The other browsers share the response. */
    FILE_IN_A_REQUEST_OBJECT(1, 0, page -> {
        String call = "post(new Request('api/any', {method: 'POST', body: upload(1)}), {}, {confirmNew: () => false})";
        page.call(call + ", ['201', 'AlreadySubmitted'].includes(await " + call + ")", "201", "true");
    }),
    NO_CORS_MODE(0, 0, page -> page.call("post('api/any', {mode: 'no-cors'})", "TypeError")),
    NO_KEY(0, 0, page -> page.call("post('api/any', {}, {newKey() {}})", "TypeError"));

    final int rows;
    final int questions;
    final ThrowingConsumer<JsonPage> steps;

    JsonSituation(int rows, int questions, ThrowingConsumer<JsonPage> steps) {
        this.rows = rows;
        this.questions = questions;
        this.steps = steps;
    }

    /** Returns a call that places an order with a token. */
    private static String order() {
        return """
                post("api/orders", {body: new URLSearchParams("article=tea&amount=5")},
                    {newKey: () => fetchToken("api/idempotent/token")})""";
    }
}
