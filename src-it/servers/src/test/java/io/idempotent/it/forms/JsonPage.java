// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;

import io.idempotent.it.browser.ScriptedPage;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** A new customer on the shop's list of transfers. A test can click there, or call {@code fetchOnce} itself. */
final class JsonPage implements AutoCloseable {
    /** The function {@code post} returns the status and whether it is a replay, or the name of the error. */
    private static final String HELPERS = """
            import(origin + "/shop/api/idempotent/fetch-once.js").then((module) => {
              Object.assign(window, module, { questions: 0, agrees: false });
              window.confirm = () => { questions++; return agrees; };
              window.outcome = (promise) => promise.then(() => "paid", (error) => error.status || error.name);
              window.transfer = (to, amount = 5) => ({ to, amount });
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
    private final ScriptedPage browser;
    private final String user = UUID.randomUUID().toString();

    JsonPage(ScriptedPage browser, RunningShop shop) {
        this.shop = shop;
        this.browser = browser;
        network = new Network(shop.port());
        logIn().reload().run("sessionStorage.clear()");
    }

    JsonPage run(String script) {
        browser.text(script);
        return this;
    }

    JsonPage reload() {
        browser.load(network.address("transfers.html"));
        return run(HELPERS);
    }

    /** Loads the page from another port, while its requests still go to the port of the network. */
    JsonPage moveToAnotherOrigin() {
        try (Network other = new Network(shop.port())) {
            other.addedHeaders = network.addedHeaders;
            browser.load(other.address("transfers.html"));
            run(HELPERS).run("sessionStorage.clear()");
        }
        network.trustedOrigin = browser.text("origin");
        return run("document.head.appendChild(document.createElement('base')).href = '" + network.address("") + "'");
    }

    JsonPage logIn() {
        String credentials = Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
        return sendHeaders("Authorization: Basic " + credentials + "\r\n");
    }

    JsonPage logOut() {
        return sendHeaders("");
    }

    /** Until the next login, every request gets this status. */
    JsonPage rejectWith(int status) {
        return sendHeaders("X-Reject: " + status + "\r\n");
    }

    private JsonPage sendHeaders(String lines) {
        network.addedHeaders = lines;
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
        Eventually.holds(RunningShop.TIMEOUT, () -> !browser.text(output).equals("Sending"));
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
        return callAndLoseResponse(call, "TypeError");
    }

    JsonPage callAndLoseResponse(String call, String error) {
        network.losesResponses = true;
        call(call, error);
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

    JsonPage letHoursPass() {
        return run("{ const now = Date.now; Date.now = () => now() + 6 * 3600_000; }");
    }

    int questions() {
        return Integer.parseInt(browser.text("String(questions)"));
    }

    @Override
    public void close() {
        network.close();
    }
}
