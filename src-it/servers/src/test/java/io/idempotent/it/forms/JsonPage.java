// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.net.URI;
import java.util.Map;
import java.util.UUID;

import io.idempotent.it.browser.Browser;
import io.idempotent.testing.Loopback;

import static org.assertj.core.api.Assertions.assertThat;

/** A new customer on the shop's list of transfers. A test can click there, or call {@code fetchOnce} itself. */
final class JsonPage implements AutoCloseable {
    /** The function {@code post} returns the status and whether it is a replay, or the name of the error. */
    private static final String HELPERS = """
            import("./fetch-once.js").then((module) => {
              Object.assign(window, module, { questions: 0, agrees: false });
              window.confirm = () => { questions++; return agrees; };
              window.post = (url, init, options) => fetchOnce(url, { method: "POST", ...init }, options).then(
                (response) => response.status + (response.headers.has("Idempotent-Replayed") ? " replayed" : ""),
                (error) => error.name);
              window.upload = (byte) => {
                const form = new FormData();
                form.append("scan", new File([Uint8Array.of(byte)], "scan.pdf"));
                return form;
              };
            })""";

    final RunningShop shop;
    final Network network;
    private final Browser browser;
    private final Tab tab;
    private final String user = UUID.randomUUID().toString();

    JsonPage(Browser window, RunningShop shop) {
        this.shop = shop;
        network = new Network(shop.port());
        browser = window.newTab();
        browser.send("Network.clearBrowserCookies", Map.of());
        tab = new Tab(browser, Form.TOKEN_PAGE, network, shop).logIn(user).visit("transfers.html");
        run(HELPERS);
    }

    JsonPage run(String script) {
        browser.value(script);
        return this;
    }

    JsonPage reload() {
        tab.reload();
        return run(HELPERS);
    }

    /** Loads the page again, in a browser that this script has changed. */
    JsonPage reloadAfter(String script) {
        browser.send("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
        return reload();
    }

    /** Loads the page from the server's own port, while its requests still go to the port of the network. */
    JsonPage moveToAnotherOrigin() {
        String origin = "http://" + Loopback.HOST + ":" + shop.port();
        network.trustedOrigin = origin;
        browser.open(
                URI.create(origin + "/shop/transfers.html"),
                "origin === '" + origin + "' && document.readyState === 'complete'");
        return run(HELPERS)
                .run("document.head.appendChild(document.createElement('base')).href = '" + network.address("") + "'");
    }

    JsonPage logIn() {
        tab.logIn(user);
        return this;
    }

    JsonPage logOut() {
        browser.send("Network.clearBrowserCookies", Map.of());
        return sendHeaders(Map.of());
    }

    /** Until the next login, every request gets this status. */
    JsonPage rejectWith(int status) {
        return sendHeaders(Map.of("X-Reject", String.valueOf(status)));
    }

    private JsonPage sendHeaders(Map<String, String> headers) {
        browser.send("Network.setExtraHTTPHeaders", Map.of("headers", headers));
        return this;
    }

    JsonPage enter(String row, int amount) {
        return run("document.querySelector('#%s input').value = %d".formatted(row, amount));
    }

    /** Clicks these rows' buttons before any response can arrive. */
    JsonPage click(String... rows) {
        return run("for (const row of ['%s']) document.querySelector(`#${row} button`).click()"
                .formatted(String.join("','", rows)));
    }

    JsonPage shows(String row, String message) {
        String output = "document.querySelector('#" + row + " output').value";
        browser.await(output + " !== 'Sending'");
        assertThat(browser.text(output)).contains(message);
        return this;
    }

    JsonPage pay(String row, String message) {
        return click(row).shows(row, message);
    }

    JsonPage payAndLoseResponse(String row) {
        network.losesResponses = true;
        pay(row, "Not confirmed yet");
        network.losesResponses = false;
        return this;
    }

    JsonPage callAndLoseResponse(String call) {
        network.losesResponses = true;
        call(call, "TypeError");
        network.losesResponses = false;
        return this;
    }

    /** Evaluates expressions that are separated by commas, and compares their outcomes. */
    JsonPage call(String calls, String... outcomes) {
        String script = "(async () => (await Promise.all([" + calls + "])).join())()";
        assertThat(browser.text(script)).as(calls).isEqualTo(String.join(",", outcomes));
        return this;
    }

    JsonPage agreeToANewRequest() {
        return run("agrees = true");
    }

    /** The browser runs timers in order, so the module's timer for a double click has run before this one. */
    JsonPage letASecondPass() {
        return run("new Promise((resolve) => setTimeout(resolve, 1000))");
    }

    int questions() {
        return Integer.parseInt(browser.text("String(questions)"));
    }

    @Override
    public void close() {
        browser.close();
        network.close();
    }
}
