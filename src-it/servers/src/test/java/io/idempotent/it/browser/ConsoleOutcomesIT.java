// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;

import jakarta.json.JsonString;

import io.idempotent.it.SampleClient.Method;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.idempotent.it.browser.Browser.Key.ENTER;
import static io.idempotent.it.browser.Browser.Key.ESCAPE;
import static io.idempotent.it.browser.Browser.Key.TAB;
import static io.idempotent.it.browser.Console.NONE_IN_DOUBT;
import static io.idempotent.it.browser.Console.ONE_IN_DOUBT;
import static org.assertj.core.api.Assertions.assertThat;

/** An operator always sees what an action in the console has done. */
@Tag("slow")
class ConsoleOutcomesIT extends WithConsole {
    private static final String IS_OPEN = "document.querySelector('dialog').open";

    /** An outcome is most easily outside a small window. */
    @BeforeEach
    void usePhone() {
        browser.look(320, 640, "light");
    }

    @Test
    void decisionAboutACallThatAnotherTabHasSettled_isRefusedInItsDialog() throws Exception {
        String charge = openChargeInDoubt();
        checkBothWidths("dialog");
        settleInAnotherTab();

        choose(browser, "free");

        browser.awaitVisible(
                "#decision-outcome", "Your decision was not taken. The call has changed, and is now done.");
        assertThat(readText("#decision-heading")).startsWith("charge, done");
        assertThat(readText("#decision-note")).contains("happened, says clerk");
        assertThat(offeredActions()).containsExactly("run-again", "erase");
        assertThat(focusedId()).isEqualTo("decision-outcome");
        assertThat(browser.text("document.querySelector('#why').value"))
                .as("the reason of the refused decision")
                .isEmpty();
        assertThat(charge(charge)).isEqualTo(409);
        checkBothWidths("refused");

        browser.await(NONE_IN_DOUBT);
        browser.press(ESCAPE);
        browser.await("document.activeElement.id === 'doubts-heading'");
    }

    @Test
    void resultForACallThatAnotherTabHasSettled_showsTheCallAsItIsNow() throws Exception {
        openChargeInDoubt();
        settleInAnotherTab();

        preview("{}");

        browser.awaitVisible("#decision-outcome", "is now done");
        assertThat(offeredActions()).containsExactly("run-again", "erase");
    }

    @Test
    void decisionFarDownThePage_isReportedInItsSection() throws Exception {
        String charge = chargeInDoubt();
        searchByKey("charge", charge, "clerk");
        openFirst(browser, "search");

        choose(browser, "free");

        browser.awaitVisible("#search-outcome", "released. The next delivery runs.");
        assertThat(focusedId()).isEqualTo("search-outcome");
        assertThat(browser.isTrue(IS_OPEN)).isFalse();
        checkBothWidths("decided");
    }

    @Test
    void decisionWithoutAReason_asksForOne() throws Exception {
        openChargeInDoubt();

        browser.focus("button[value=ask-again]");
        browser.press(ENTER);

        browser.awaitVisible("#decision-outcome", "First write what you found");
        assertThat(focusedId()).isEqualTo("why");
    }

    @Test
    void result_isCheckedAndShown_beforeItCanBeStored() throws Exception {
        String charge = openChargeInDoubt();

        preview("{\"receipt\":\"R-1\",\"total\":5}");
        browser.awaitVisible("#result-outcome", "'receipt' is unknown");
        assertThat(readText("#result-form")).contains("\"entryId\": string", "\"amount\": number");
        assertThat(offeredActions()).doesNotContain("happened");
        assertThat(browser.listErrors()).singleElement().asString().contains("status of 400");
        checkBothWidths("wrong-result");

        preview("{\"amount\": 12,50}");
        browser.awaitVisible("#result-outcome", "At line 1, column 14");
        assertThat(readText("#result-outcome")).contains("decimal point").doesNotContain("quotes");
        assertThat(browser.text("document.activeElement.id + document.activeElement.selectionStart"))
                .isEqualTo("result13");
        checkBothWidths("not-json");

        preview("{\"currency\": \"CNY\"}");
        browser.awaitVisible("#replay", "\"currency\": \"CNY\"");
        assertThat(offeredActions()).contains("happened");
        checkBothWidths("preview");

        browser.fill("#result", "{\"amount\": 9007199254740993}");
        assertThat(offeredActions()).as("after an edit").doesNotContain("happened");
        assertThat(charge(charge)).isEqualTo(409);

        browser.press(TAB);
        browser.press(ENTER);
        browser.awaitVisible("#replay", "\"amount\": 9007199254740993");
        String previewed = readText("#replay");
        decide("happened");
        browser.awaitVisible("#doubts-outcome", "retries get the result");
        assertThat(send(charge).body()).isEqualToIgnoringWhitespace(previewed);
    }

    /** The page has its own parser for that, which must accept the same texts as the browser's. */
    @Test
    void slipInAResult_isLocated() {
        String report = browser.text("""
                import(location.origin + "/api/idempotent/console/json.js")
                  .then(({ requireJson }) => {
                    const check = (parse, text) => {
                      try {
                        return parse(text), "valid";
                      } catch (slip) {
                        return slip.message;
                      }
                    };
                    const valid = ' {"a": [1, -2.5e+3, true, null, {}, []],\\n "b\\\\u00e9\\\\n": "x"} ';
                    const edits = [...valid].flatMap((_, at) =>
                      ["", ...',:"\\\\0.{]x\\n'].map((put) => valid.slice(0, at) + put + valid.slice(at + 1)));
                    const disputed = edits.filter(
                      (text) => (check(JSON.parse, text) === "valid") !== (check(requireJson, text) === "valid"));
                    const examples = [valid, "{receipt", '{"a": 1\\n "b": 2}', '{"a": "x', "12,50"];
                    return [disputed.length, ...examples.map((text) => check(requireJson, text))].join("\\n");
                  })""");

        assertThat(report.replace("The result is not JSON. ", "").lines())
                .containsExactly(
                        "0",
                        "valid",
                        "At line 1, column 2, a name in double quotes is expected.",
                        "At line 2, column 2, a comma or a closing brace is expected.",
                        "At line 1, column 9, a closing double quote or a valid escape is expected.",
                        "At line 1, column 3, a decimal point instead of the comma is expected.");
    }

    @ParameterizedTest
    @CsvSource({
        "Promise.reject(new TypeError()), cannot be reached",
        "'new Response(\"\", {status: 404})', cannot be reached",
        "'new Response(\"<html>\", {status: 502})', cannot be reached",
        "'Response.json({type: \"x/unavailable\"}, {status: 503})', database cannot be reached",
        "'new Response(\"\", {status: 401})', no longer logged in"
    })
    void outage_isNamed_andThePageRecoversWithoutAReload(String response, String message) {
        browser.await("document.querySelector('#age').textContent === 'live'");
        breakRequests(response);
        browser.focus("#running-reload");
        browser.press(ENTER);

        browser.awaitVisible("#running-status", message);
        browser.awaitVisible("#alarm", message);
        assertThat(readText("#alarm").contains("logged in")).isEqualTo(message.contains("logged in"));
        assertThat(readText("header")).doesNotContain("is up", "live");
        checkBothWidths("outage");

        browser.value("broken = false");
        browser.awaitVisible("#alarm", "The server is back");
        browser.awaitVisible("#running-status", "As of");
        assertThat(focusedId()).isEqualTo("running-reload");
    }

    @ParameterizedTest
    @CsvSource({
        "Promise.reject(new TypeError()), The call is still in doubt.",
        "'send(url, init).then(() => Promise.reject(new TypeError()))', 'The call has changed, and is now done.'"
    })
    void decisionWithoutAResponse_isClearedUpWhenTheServerIsBack(String response, String finding) throws Exception {
        openChargeInDoubt();
        breakRequests(response);

        choose(browser, "happened-without-result");

        browser.awaitVisible("#decision-outcome", "has not confirmed your decision. The server cannot be reached.");
        assertThat(offeredActions()).isEmpty();
        checkBothWidths("unconfirmed");

        browser.value("broken = false");
        browser.awaitVisible("#decision-outcome", finding);
        assertThat(readText("#decision-outcome")).doesNotContain("cannot be reached");
        assertThat(offeredActions()).isNotEmpty();
    }

    @Test
    void callsInDoubt_showTheChildKeysThatTheBankHas_andNoKey() throws Exception {
        List<String> charges = List.of(chargeInDoubt(), chargeInDoubt(), chargeInDoubt());
        browser.open(address, "document.querySelectorAll('#doubts tbody tr').length === 3");

        List<String> references = desk.ledger(Method.GUARDED).stream()
                .filter(entry -> charges.contains(entry.getString("notifyId")))
                .map(entry -> "child key bank: " + entry.getString("documentNo"))
                .toList();
        assertThat(references).hasSize(3).doesNotHaveDuplicates();
        assertThat(readText("#doubts"))
                .contains(references)
                .contains("idempotent.records.show-keys=true")
                .doesNotContain(charges);
        checkBothWidths("doubts");
    }

    @ParameterizedTest
    @CsvSource({"'key: \"SO-7\"', key: SO-7, false", "'', row in the table: 17, true"})
    void callWithoutChildKeys_showsItsKeyOrItsRow(String key, String shown, boolean hasHint) {
        breakRequests("""
                url.includes("in-doubt")
                  ? Response.json({ records: [{ id: "17-1-D-x", operation: "pay", state: "in-doubt", since: new Date(), %s }] })
                  : send(url, init)""".formatted(key));
        browser.value("document.dispatchEvent(new Event('visibilitychange'))");

        browser.awaitVisible("#doubts tbody", shown);
        assertThat(readText("#doubts").contains("show-keys")).isEqualTo(hasHint);
    }

    @Test
    void blankOrFailedSearch_leavesNoOldResult() throws Exception {
        String key = UUID.randomUUID().toString();
        charge(key);
        breakRequests("Promise.reject(new TypeError())");

        for (String blank : List.of("   ", "\"\"")) {
            findInBoth(key);
            assertThat(searchByPart(blank)).contains("Enter a key").doesNotContain("charge");
            assertThat(searchByKey("charge", blank, "clerk")).contains("Enter the key");
            assertThat(readText("#search")).doesNotContain("charge: done");
        }

        findInBoth(key);
        browser.value("broken = true");
        assertThat(searchByPart(key)).contains("cannot be reached").doesNotContain("charge");
        assertThat(focusedId()).isEqualTo("part");
        assertThat(searchByKey("charge", key, "clerk")).contains("cannot be reached");
        assertThat(readText("#search")).doesNotContain("charge: done");
        checkBothWidths("failed-search");
    }

    @Test
    void runningCharge_cannotBeReleased() throws Exception {
        desk.makeTrouble(0, 100, Duration.ofSeconds(20));
        String key = UUID.randomUUID().toString();
        FutureTask<HttpResponse<String>> running = new FutureTask<>(() -> send(key));
        new Thread(running).start();
        browser.await(
                "(document.querySelector('#running-reload').click(), document.querySelector('#running tbody tr'))");
        assertThat(readText("#running tbody")).doesNotContain("Release");

        openFirst(browser, "running");

        browser.awaitVisible("#no-choice", "cannot be released while it runs");
        assertThat(offeredActions()).isEmpty();
        assertThat(readText("#decision")).doesNotContain("What did you find");
        assertThat(browser.isTrue("document.activeElement.closest('dialog')")).isTrue();
        checkBothWidths("running");
        assertThat(running.get().statusCode()).isEqualTo(200);
    }

    @Test
    void longNames_fitAPhone() {
        breakRequests("""
                send(url, init).then((response) => response.json()).then((json) => {
                  const operation = "com.example.billing.".repeat(5);
                  const minutes = [{ at: json.now, ran: 1234567, replayed: 1234567, rejected: 1234567, failed: 1234567 }];
                  const record = { id: "1-1", operation, state: "in-doubt", since: new Date(), key: "k".repeat(255) };
                  return Response.json({ ...json, operations: [{ operation, minutes }], records: [record], ...record, actions: ["free"] });
                })""");
        browser.value("document.dispatchEvent(new Event('visibilitychange'))");
        browser.await(ONE_IN_DOUBT + " && document.querySelector('#activity').innerText.includes('billing')");
        browser.value("document.querySelector('#activity').scrollIntoView()");
        checkBothWidths("long-names");

        browser.value("document.querySelector('#doubts tbody button').click()");
        checkBothWidths("long-names-dialog");
    }

    private String openChargeInDoubt() throws Exception {
        String charge = chargeInDoubt();
        browser.load(address);
        openFirst(browser, "doubts");
        return charge;
    }

    private void settleInAnotherTab() {
        try (Browser other = browser.newTab()) {
            other.open(address, ONE_IN_DOUBT);
            openFirst(other, "doubts");
            choose(other, "happened-without-result");
            other.awaitVisible("#doubts-outcome", "settled as done");
        }
    }

    private void findInBoth(String key) {
        browser.value("broken = false");
        assertThat(searchByPart(key)).contains("charge: done");
        assertThat(searchByKey("charge", key, "clerk")).contains("Found");
    }

    private void preview(String result) {
        browser.value("document.querySelector('details[data-action=happened]').open = true");
        browser.fill("#result", result);
        browser.press(TAB);
        browser.press(ENTER);
        awaitEnd("#result-outcome");
    }

    /** Replaces each response by an expression, until the page's variable {@code broken} is set to false. */
    private void breakRequests(String response) {
        browser.value("""
                (() => {
                  const send = window.fetch;
                  window.broken = true;
                  window.fetch = async (url, init) => (broken ? %s : send(url, init));
                })()""".formatted(response));
    }

    private List<String> offeredActions() {
        return browser.value("[...document.querySelectorAll('dialog button[value]')]"
                        + ".filter((button) => button.checkVisibility()).map((button) => button.value)")
                .asJsonArray()
                .getValuesAs(JsonString::getString);
    }

    private String focusedId() {
        return browser.text("document.activeElement.id");
    }
}
