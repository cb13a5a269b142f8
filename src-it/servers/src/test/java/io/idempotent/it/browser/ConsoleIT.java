// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.time.Instant;
import java.util.UUID;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient;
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

/** The console of the sample, behind the sample's login. */
@Tag("slow")
class ConsoleIT extends WithConsole {
    @Test
    void chargeInDoubt_isSettledWithTheKeyboard() throws Exception {
        String charge = chargeInDoubt();

        Console.free(browser, address, "charge");

        assertThat(charge(charge)).isEqualTo(200);
    }

    @Test
    void operatorsNote_survivesTheReconciler_andTheRetry() throws Exception {
        String notSure = "to be asked about again, says clerk: asked for";
        String charge = chargeInDoubt();
        browser.open(address, ONE_IN_DOUBT);
        openFirst(browser, "doubts");

        decide("ask-again");

        // A decision removes the reconciler's previous verdict, so this one is a later one.
        browser.await("/says clerk.*\\nunknown: /.test(document.querySelector('#doubts .note').innerText)");
        checkBothWidths("note");
        openFirst(browser, "doubts");
        assertThat(readText("#decision-note")).containsSubsequence(notSure, "unknown: the bank's report");
        checkBothWidths("note-dialog");

        decide("free");
        openFound(charge);
        assertThat(readText("#decision-heading")).matches("charge, released \\d+ s ago, so the next call runs");
        checkBothWidths("released-dialog");
        browser.press(ESCAPE);

        assertThat(charge(charge)).isEqualTo(200);
        searchByKey("charge", charge, "clerk");
        assertThat(readText("#search tbody"))
                .containsSubsequence("charge: done", "earlier: did not happen, says clerk", "earlier: " + notSure);
        checkBothWidths("note-after-retry");
    }

    @Test
    void deployedOperations_areListed() {
        browser.await("document.querySelector('#deployed tbody tr')");

        assertThat(browser.text("document.querySelector('#deployed tr[data-key=charge]').innerText"))
                .matches("(?s)charge\\s+header Idempotency-Key\\s+database\\s+\\d+ (h|days)");
    }

    @Test
    void markupInANote_isText() throws Exception {
        String charge = chargeInDoubt();
        browser.open(address, ONE_IN_DOUBT);

        openFirst(browser, "doubts");
        browser.type("<img src=x onerror=alert(1)>");
        browser.value("document.querySelector('button[value=happened-without-result]').click()");
        browser.await(NONE_IN_DOUBT);
        browser.value("document.querySelector('#operation').focus()");
        browser.type("charge");
        browser.press(TAB);
        browser.type(charge);
        browser.value("document.querySelector('#caller').focus()");
        browser.type("clerk");
        browser.press(ENTER);

        browser.await("document.querySelector('#search tbody tr')");
        assertThat(browser.text("document.querySelector('#search tbody').innerText"))
                .contains("charge: done", "expires ", "<img src=x onerror=alert(1)>");
        assertThat(charge(charge)).isEqualTo(409);
        browser.assertClean(address);
    }

    @Test
    void childKeyIsComputed_andASettledChargeIsErased_andRunsAgain() throws Exception {
        String charge = chargeInDoubt();
        browser.open(address, ONE_IN_DOUBT);
        openFirst(browser, "doubts");
        browser.value("document.querySelector('#compute').open = true");
        browser.value("document.querySelector('#child-name').focus()");
        browser.type("bank");
        browser.press(ENTER);
        awaitEnd("#computed");
        assertThat(readText("#computed"))
                .matches("child key bank: [0-9a-f]{32}")
                .isEqualTo(readText("#decision-keys"));
        decide("happened-without-result");

        openFound(charge);
        decide("erase");
        assertThat(charge(charge)).isEqualTo(409);

        openFound(charge);
        decide("run-again");
        assertThat(charge(charge)).isEqualTo(200);
        browser.assertClean(address);
    }

    @Test
    void absentKeyPart_isSentAsNull() {
        browser.value("""
                (() => {
                  const send = window.fetch;
                  window.fetch = (url, init) => ((window.sent ??= init.body), send(url, init));
                })()""");

        searchByKey("charge", "a\n(absent)", "clerk");

        assertThat(browser.text("sent")).contains("[\"a\",null]");
    }

    @Test
    void dialog_saysToBookFirst_andWhenTheCallBegan(Installation installation) throws Exception {
        chargeInDoubt();
        try (Connection connection =
                        DriverManager.getConnection(installation.server().databaseUrl());
                PreparedStatement backdate = connection.prepareStatement(
                        "UPDATE idempotency_reservation SET reserved_at = ? WHERE state = 'D'")) {
            backdate.setLong(1, Instant.parse("2020-06-15T12:00:05Z").toEpochMilli());
            assertThat(backdate.executeUpdate()).isOne();
        }
        browser.open(address, ONE_IN_DOUBT);

        openFirst(browser, "doubts");

        browser.await("document.querySelector('#decision-time').innerText.includes('began on')");
        assertThat(readText("#decision-time")).contains("2020", ":05");
        assertThat(readText("#decision-facts")).contains("in doubt since").doesNotContain("2020");
        assertThat(readText("li:has(> [value=happened-without-result])")).contains("book it in your application first");
    }

    @Test
    void idleTab_asksOnlyForIndexedLists_andCountsRejectionsApart() throws Exception {
        String key = UUID.randomUUID().toString();
        assertThat(charge(key)).isEqualTo(200);
        browser.load(address);
        String rejected = "document.querySelector('#activity tr[data-key=charge]').cells[3].innerText";
        browser.await(rejected);
        int before = Integer.parseInt(browser.text(rejected));
        browser.value("""
                (() => {
                  window.asked = new Set();
                  const send = window.fetch;
                  window.fetch = (url, init) => (asked.add(url.replace(/.*records/, "")), send(url, init));
                })()""");

        assertThat(desk.trade(SampleClient.Method.GUARDED, "charges", key, "{}").statusCode())
                .isEqualTo(422);

        browser.await("asked.size > 0 && " + rejected + " === '" + (before + 1) + "'");
        assertThat(readText("#activity thead th:nth-child(4)")).isEqualTo("Rejected");
        assertThat(browser.text("[...asked].join(' ')")).isEqualTo("/activity ?state=in-doubt&most=101&skip=0");
        browser.value("document.querySelector('#running-reload').click()");
        browser.await("asked.has('?state=running&most=101&skip=0')");
    }

    /** The sample has no job, so the page gets a list like those of {@code RecordsResourceTest}. */
    @Test
    void jobThatThrew_readsFailed_andPeriodsAreRounded() {
        browser.await("document.querySelector('#jobs-status').textContent");
        browser.value("""
                (() => {
                  const jobs = [
                    { operation: "a", state: "overdue", failed: true, periodMillis: 9970, record: { id: "a", state: "free" } },
                    { operation: "b", state: "overdue", failed: false, periodMillis: 299970, record: { id: "b", state: "free" } },
                    { operation: "c", state: "done", failed: false, periodMillis: 3600000 },
                  ];
                  const send = window.fetch;
                  window.fetch = async (url, init) => (url.includes("/jobs") ? Response.json({ jobs }) : send(url, init));
                  document.querySelector("#jobs-reload").click();
                })()""");

        browser.await("document.querySelector('#jobs tr[data-key=b]')");
        assertThat(readText("#jobs"))
                .contains(
                        "1 failed, 1 overdue",
                        "failed · period 10 seconds",
                        "overdue · period 5 minutes",
                        "period 1 hour");
    }

    /** The search reports both when a call began and since when it is in its state, which is the same for a running call. */
    @Test
    void runningCall_givesItsStartOnce() {
        browser.value("""
                (() => {
                  const began = "2020-06-15T12:00:05Z";
                  const record = { id: "a", operation: "slow", state: "running", since: began, began };
                  const send = window.fetch;
                  window.fetch = async (url, init) =>
                    /search-by-part|current/.test(url) ? Response.json({ records: [record], gaps: [], ...record }) : send(url, init);
                })()""");

        assertThat(searchByPart("A-1")).contains("slow: running").containsOnlyOnce("2020");

        openFirst(browser, "calls");
        browser.await("document.querySelector('#decision-time').innerText.includes('began on')");
        assertThat(readText("#decision")).containsOnlyOnce("2020");
    }

    /** The page prints whole seconds, so a call that took 40 ms has two times that look equal. */
    @ParameterizedTest
    @CsvSource({
        "succeeded, 12:00:05.140, false",
        "in-doubt, 12:00:05.140, false",
        "free, 12:00:05.100, false",
        "succeeded, 12:00:06.000, true",
        "in-doubt, 13:00:05.100, true"
    })
    void endedCall_givesItsStartOnlyIfThatIsAnotherTime(String state, String since, boolean showsStart) {
        browser.value("""
                (() => {
                  const began = "2020-06-15T12:00:05.100Z";
                  const record = { id: "a", operation: "quick", state: "%s", since: "2020-06-15T%sZ", began };
                  const send = window.fetch;
                  window.fetch = async (url, init) =>
                    /search-by-part/.test(url) ? Response.json({ records: [record], gaps: [] }) : send(url, init);
                })()""".formatted(state, since));

        searchByPart("A-1");

        String row = readText("#calls tbody");
        assertThat(row).containsOnlyOnce("since");
        assertThat(row.contains("began")).as(row).isEqualTo(showsStart);
    }

    @Test
    void status404_isAnOutage_onlyIfOtherRequestsGetItToo() {
        respondWith404To("/search-by-part");
        assertThat(searchByPart("A-1")).contains("when all nodes are upgraded").doesNotContain("cannot be reached");

        respondWith404To("/activity");
        assertThat(searchByPart("A-1")).contains("cannot be reached", "log in again");
    }

    private void respondWith404To(String path) {
        browser.value("""
                (() => {
                  const send = window.fetch;
                  window.fetch = async (url, init) => url.endsWith("%s") ? new Response("", { status: 404 }) : send(url, init);
                })()""".formatted(path));
    }

    private void openFound(String charge) {
        searchByKey("charge", charge, "clerk");
        openFirst(browser, "search");
    }
}
