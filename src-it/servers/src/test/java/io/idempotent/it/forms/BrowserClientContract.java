// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

import io.idempotent.it.browser.ScriptedPage;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the client must do in every browser. The browsers take turns, because they share the shop's database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
abstract class BrowserClientContract {
    private static String frontend = "";

    private final RunningShop shop;
    private final Supplier<ScriptedPage> opening;

    @AutoClose
    private ScriptedPage window;

    private JsonPage page;

    BrowserClientContract(RunningShop shop, Supplier<ScriptedPage> opening) {
        this.shop = shop;
        this.opening = opening;
    }

    @BeforeAll
    static void buildFrontendOnce(@TempDir Path project) throws IOException, InterruptedException {
        if (frontend.isEmpty()) {
            frontend = Frontend.build(project);
        }
    }

    @BeforeAll
    void openWindow() {
        window = opening.get();
    }

    @BeforeEach
    void openPage() {
        shop.query("DELETE FROM booking RETURNING id");
        page = new JsonPage(window, shop);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @ParameterizedTest
    @EnumSource
    void eachIntendedRequest_isOneRow(JsonSituation situation) {
        situation.steps.accept(page);

        assertRowsAndQuestions(situation.rows, situation.questions);
    }

    @ParameterizedTest
    @CsvSource({"fetch, TypeError", "axios, AxiosError", "angular, HttpErrorResponse"})
    void clickWithTwoRequests_repeatsNeither_andASecondCheckoutRuns(String library, String networkError) {
        String list = "{id: 'may', rows: [1, 2].map((id) => ({id, transfer: transfer('bob')}))}";
        String click = "outcome(shop." + library + ".payAll(" + list + "))";
        page.network.sparedOrders = 1;
        page.run(frontend).callAndLoseResponse(click, networkError);
        assertRowsAndQuestions(2, 0);

        page.reload().run(frontend).call(click, "paid");
        assertRowsAndQuestions(2, 0);

        page.letASecondPass().call(click + "," + click, "paid", "paid");
        assertRowsAndQuestions(4, 0);
    }

    @ParameterizedTest
    @CsvSource({"axios, AxiosError", "angular, HttpErrorResponse"})
    void library_runsItsInterceptors_andPaysOnce(String library, String networkError) {
        String pay = "outcome(shop." + library + ".pay(transfer('bob')))";
        String edit = pay.replace("'bob'", "'bob', 6");
        page.run(frontend).callAndLoseResponse(pay, networkError);
        page.rejectWith(403).call(pay, "403").logIn().call(edit, "AlreadySubmitted");
        page.call("(await shop." + library + ".pay(transfer('bob'))).to", "bob");
        assertRowsAndQuestions(1, 1);
        assertThat(page.network.lastOrder).containsIgnoringCase("X-Channel: web");

        page.letASecondPass().call(pay + "," + pay, "paid", "paid");
        assertRowsAndQuestions(2, 1);
    }

    @Test
    void axios_reportsUploadProgress_andSendsCookies() {
        String config = "{withCredentials: false, onUploadProgress: (event) => window.progress = event.progress}";
        String call = "outcome(shop.axios.upload('any', upload(1), " + config + "))";
        page.run(frontend).run("document.cookie = 'flavour=mint'").callAndLoseResponse(call, "AxiosError");
        page.call(call + "," + call, "paid", "paid").call("progress", "1");

        assertThat(page.network.lastOrder).contains("flavour=mint");
        assertRowsAndQuestions(1, 0);
    }

    @Test
    void axios_retainsTheKeyAfterARedirect() {
        String call = "outcome(shop.axios.upload('any', upload(1), {params: {status: 303}}))";
        page.run(frontend).call(call, "TypeError").letASecondPass().call(call, "TypeError");

        assertRowsAndQuestions(1, 0);
    }

    @Test
    void angular_sharesNoResponseWithARequestThatHasOtherHeaders() {
        String rejected = "outcome(request('', 'text', {'X-Reject': '403'}).forEach(() => {}))";
        loadAngular().call(angularCall("", "text") + "," + rejected, "paid", "403");

        assertRowsAndQuestions(1, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "blob", "arraybuffer"})
    void angular_readsTheProblemOfEachResponseType(String type) {
        loadAngular().callAndLoseResponse(angularCall("", type), "HttpErrorResponse");
        page.agreeToANewRequest().call(angularCall("?edited", type), "paid");

        assertRowsAndQuestions(2, 1);
    }

    @Test
    void angular_retainsTheKeyAfterARedirect() {
        String call = angularCall("?status=303", "text");
        loadAngular().call(call, "TypeError").letASecondPass().call(call, "TypeError");

        assertRowsAndQuestions(1, 0);
    }

    @Test
    void angular_retainsTheKeyIfThePageUnsubscribes() {
        page.network.responses = new CountDownLatch(1);
        loadAngular().run("void (window.first = request('', 'text').subscribe())");
        Eventually.holds(RunningShop.TIMEOUT, () -> page.network.respondedOrders.get() == 1);
        page.run("first.unsubscribe()");
        page.network.responses.countDown();
        page.letASecondPass().call(angularCall("", "text"), "paid");

        assertRowsAndQuestions(1, 0);
    }

    private JsonPage loadAngular() {
        return page.run(frontend).run("""
                shop.angular.httpClient().then((http) => {
                  window.request = (query, responseType, headers) =>
                    http.post("api/any" + query, upload(1),
                      { responseType, headers, context: shop.angular.contextWith({}) });
                })""");
    }

    private static String angularCall(String query, String responseType) {
        return "outcome(request('%s', '%s').forEach(() => {}))".formatted(query, responseType);
    }

    private void assertRowsAndQuestions(int rows, int questions) {
        shop.awaitEndOfOrders();
        assertThat(shop.query("SELECT id FROM booking")).hasSize(rows);
        assertThat(page.questions()).isEqualTo(questions);
    }
}
