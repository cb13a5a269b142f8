// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.demo;

import java.net.URI;
import java.util.List;

import jakarta.json.JsonString;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient.Method;
import io.idempotent.it.browser.Browser;
import io.idempotent.it.browser.Console;
import io.idempotent.it.browser.WithBrowser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.idempotent.it.browser.Browser.Key.ENTER;
import static org.assertj.core.api.Assertions.assertThat;

/** The page of the demonstration, as a visitor uses it. */
@Tag("nightly")
class DemoPageIT extends WithBrowser {
    private static final Plan PLAN = new Plan("page", ARE_PICTURES_WANTED ? 200 : 20, 5);

    /** It is not the shared one, because the visitor places orders and kills processes. */
    @AutoClose
    private static Installation installation;

    private DemoPage stage;

    @BeforeAll
    static void install() {
        installation = Installation.start("demo-page");
    }

    @BeforeEach
    void open() {
        stage = new DemoPage(PLAN);
        browser.open(stage.address(), "document.querySelector('#phase').textContent.includes('starting')");
        // This press meets an obstacle that ends by itself, so its message must not stay.
        browser.focus("button[value=deliver]");
        browser.press(ENTER);
        browser.awaitVisible("#deliver .outcome", "The demo is starting");
        stage.open(installation);
    }

    @AfterEach
    void close() {
        stage.close();
        browser.open(consoleAddress(), "document.querySelector('#doubts-heading')");
        Console.settleAll(browser, "free");
    }

    @Test
    void whatIsDoneToBothMethods_isSeenInTheBooks() throws Exception {
        for (Method method : List.of(Method.UNGUARDED, Method.GUARDED)) {
            PaymentChannel channel = new PaymentChannel(installation.desk(), method, PLAN);
            stage.show(method, channel.progress());
            channel.play(line -> {}, () -> {});
        }
        browser.await("document.querySelectorAll('#guarded .once').length === " + PLAN.notifications());
        browser.await("document.querySelectorAll('#unguarded .more').length === " + PLAN.notifications());
        stage.invite();

        assertThat(after("click")).containsExactly("ordered 2 times", "ordered once");
        assertThat(after("answer")).containsExactly("charged 2 times", "charged once");
        press("redis");
        browser.awaitVisible("#redis .outcome", "Redis is down");
        checkBothWidths("demo-redis-down");
        assertThat(after("deliver")).containsExactly("booked 5 times", "booked once");
        press("redis");
        browser.awaitVisible("#redis .outcome", "Redis is back");

        browser.await("document.querySelector('#answer a')");
        checkBothWidths("demo-in-doubt");
        browser.look(1040, 1200, "light");
        browser.value("document.activeElement.blur(), scrollTo(0, 0)");
        picture("demo");
        browser.assertClean(stage.address());
        assertThat(browser.read("#guarded .rows")).isEqualTo(PLAN.notifications() + " rows for these payments");
        String ledgerRows = browser.read("#guarded .other-rows").replaceAll("\\D", "");
        URI ledger = URI.create(browser.text("document.querySelector('#ledger:not([hidden])').href"));

        browser.open(
                URI.create(browser.text("document.querySelector('#answer a').href")),
                "document.querySelector('#doubts tbody tr') && document.querySelector('#activity tbody tr')");
        browser.await("document.querySelector('#age').textContent === 'live'");
        browser.await("document.querySelector('#stores').textContent.includes('redis is up')");
        browser.look(1040, 1000, "light");
        picture("console");

        browser.open(ledger, "document.querySelector('#entries tr')");
        assertThat(browser.read("#note")).endsWith("of " + ledgerRows + " rows.");
        assertThat(browser.text("document.querySelector('#entries').textContent"))
                .contains("deliver-");
        checkBothWidths("desk");
    }

    /** It starts the server a second time, while the console and the desk are open. */
    @Test
    void chargeDuringWhichTheServerIsKilled_isInDoubt_andEachPageReportsTheOutage() {
        stage.invite();
        try (Browser console = browser.newTab();
                Browser desk = browser.newTab()) {
            console.open(consoleAddress(), "document.querySelector('#age').textContent === 'live'");
            console.value("""
                    window.alarms = [];
                    new MutationObserver(() => alarms.push(document.querySelector("#alarm").textContent))
                      .observe(document.querySelector("#alarm"), { childList: true })""");
            desk.open(installation.server().address(), "document.querySelector('.card')");

            begin("crash");

            browser.awaitVisible("#crash .outcome", "The server is down");
            assertThat(browser.read("#phase")).contains("The server is down");
            checkBothWidths("demo-server-down");
            desk.focus("[data-book=unguarded]");
            desk.press(ENTER);
            desk.awaitVisible("#outcome", "cannot be reached");
            assertThat(desk.read("#entries")).isEmpty();
            checkBothWidths(desk, "desk-outage");

            browser.awaitVisible("#crash .outcome", "The server is back");
            desk.await("!document.querySelector('#outcome.bad')");
            console.await("alarms.join().includes('The server is back')");
            assertThat(console.text("alarms.join()"))
                    .contains("cannot be reached")
                    .doesNotContain("logged in");
        }
        browser.await("document.querySelector('#crash a')");
        assertThat(browser.read("#crash .good b")).isEqualTo("charged once");
    }

    @ParameterizedTest
    @CsvSource({
        "happened-without-result, charged once, The payment stands",
        "happened, charged once, the client got the receipt that you entered",
        "free, charged 2 times, Your release caused the second charge"
    })
    void operatorsDecision_isExplained(String action, String charged, String explanation) {
        stage.invite();
        press("answer");
        browser.await("document.querySelector('#answer a')");
        String childKey = readChildKey();

        try (Browser console = browser.newTab()) {
            console.open(consoleAddress(), "document.querySelector('#doubts tbody tr')");
            assertThat(console.read("#doubts")).contains(childKey);
            Console.settleAll(console, action);
        }

        browser.awaitVisible("#answer td:last-child", explanation);
        assertThat(browser.read("#answer td:last-child b")).isEqualTo(charged);
        checkBothWidths("demo-" + action);
    }

    @Test
    void runAgain_andADecisionAboutAnEarlierCharge_areExplained() {
        stage.invite();
        press("answer");
        browser.await("document.querySelector('#answer a')");
        String first = readChildKey();

        try (Browser console = browser.newTab()) {
            console.open(consoleAddress(), "document.querySelector('#doubts tbody tr')");
            Console.settleAll(console, "happened-without-result");
            browser.awaitVisible("#answer td:last-child", "The payment stands");

            Console.findAndDecide(console, first, "run-again");
            browser.awaitVisible("#answer td:last-child", "you chose “Run again”");
            assertThat(browser.read("#answer td:last-child"))
                    .contains("charged 2 times")
                    .doesNotContain("stands");

            press("answer");
            browser.await("document.querySelector('#answer a')");
            String second = readChildKey();
            press("answer");
            browser.awaitVisible("#answer .earlier", second + ": charged once. It is still in doubt.");

            Console.findAndDecide(console, second, "free");
            browser.awaitVisible("#answer .earlier", second + ": charged 2 times. Your release caused");
        }
        checkBothWidths("demo-earlier");
    }

    /** Returns the beginning of the child key of the charge that the page shows as in doubt. */
    private String readChildKey() {
        return browser.read("#answer td:last-child").replaceAll("(?s).*begins with (\\w+).*", "$1");
    }

    @Test
    void secondTab_neverBlocksTheButtons() {
        stage.invite();
        press("answer");
        try (Browser other = browser.newTab()) {
            other.open(stage.address(), "document.querySelector('#answer a')");

            // While a charge is in doubt, each poll lets the shop ask again, so these polls overlap.
            assertThat(other.text("""
                            Promise.all(Array.from({ length: 20 }, async () => (await (await fetch("state")).json()).doing))
                              .then((actions) => "doing:" + actions.join(""))""")).isEqualTo("doing:");

            other.focus("button[value=click]");
            other.press(ENTER);
            browser.awaitVisible("#click .good", "ordered once");
        }
    }

    @Test
    void redisThatTheTerminalHasKilled_isShownAsDown() {
        try (Browser console = browser.newTab()) {
            console.open(consoleAddress(), "document.querySelector('#stores').textContent.includes('redis is up')");
            installation.redis().kill();

            // No call uses Redis meanwhile. The page refreshes every five seconds.
            console.value("performance.clearResourceTimings()");
            console.await("document.querySelector('#stores').textContent.includes('redis is degraded')");
            assertThat(console.text("performance.getEntriesByType('resource').map((entry) => entry.name).join()"))
                    .doesNotContainPattern("(activity.*){3}");
            console.focus("#doubts-heading");
            checkBothWidths(console, "redis-down");
        }

        assertThat(browser.read("#deliver .outcome")).contains("when the run in the terminal has finished");
        browser.awaitVisible("#phase", "Redis is down");
        browser.focus("button[value=click]");
        browser.press(ENTER);
        browser.awaitVisible("#click .outcome", "when the run in the terminal has finished");
        press("redis");
        browser.awaitVisible("#redis .outcome", "Redis is back");
    }

    private static URI consoleAddress() {
        return URI.create("http://clerk:desk@" + installation.server().address().getAuthority() + "/api/login");
    }

    /** What the page says of the two methods. */
    private List<String> after(String deed) {
        press(deed);
        browser.await("document.querySelector('#" + deed + " .good') && document.querySelector('#" + deed + " .bad')");
        return browser.value("[...document.querySelectorAll('#" + deed + " td b')].map(cell => cell.textContent)")
                .asJsonArray()
                .getValuesAs(JsonString::getString);
    }

    /** Presses a button with the keyboard, and checks that it still has the focus when its action has ended. */
    private void press(String deed) {
        begin(deed);
        browser.await("document.activeElement.ariaDisabled === 'false'");
        assertThat(browser.text("document.activeElement.value")).isEqualTo(deed);
    }

    private void begin(String deed) {
        browser.focus("button[value=" + deed + "]");
        browser.await("document.activeElement.ariaDisabled === 'false'");
        browser.press(ENTER);
    }
}
