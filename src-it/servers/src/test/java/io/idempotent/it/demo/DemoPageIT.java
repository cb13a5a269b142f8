// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.demo;

import java.net.URI;
import java.util.List;

import jakarta.json.JsonString;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient.Method;
import io.idempotent.it.browser.WithBrowser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The page of the demonstration, as a visitor uses it. */
@Tag("slow")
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
        stage.open(installation);
    }

    @AfterEach
    void close() {
        stage.close();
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
        assertThat(after("deliver")).containsExactly("booked 5 times", "booked once");
        press("redis");

        browser.await("document.querySelector('#answer a')");
        browser.look(1040, 1040, "light");
        picture("demo");
        browser.assertClean(stage.address());
        URI ledger = URI.create(browser.text("document.querySelector('#ledger:not([hidden])').href"));

        browser.open(
                URI.create(browser.text("document.querySelector('#answer a').href")),
                "document.querySelector('#doubts tbody tr') && document.querySelector('#activity tbody tr')");
        browser.await("document.querySelector('#age').textContent === 'live'");
        browser.look(1040, 885, "light");
        picture("console");

        browser.open(ledger, "document.querySelector('#entries tr')");
        assertThat(browser.text("document.querySelector('#entries').textContent"))
                .contains("deliver-3");
    }

    /** It starts the server a second time. */
    @Test
    void chargeDuringWhichTheServerIsKilled_isInDoubt_andNotRetried() {
        stage.invite();

        // The shop may ask more than once again until the new server responds.
        assertThat(after("crash")).last().isEqualTo("charged once");
        browser.await("document.querySelector('#crash a')");
    }

    /** What the page says of the two methods. */
    private List<String> after(String deed) {
        press(deed);
        browser.await("document.querySelector('#" + deed + " .good') && document.querySelector('#" + deed + " .bad')");
        return browser.value("[...document.querySelectorAll('#" + deed + " td b')].map(cell => cell.textContent)")
                .asJsonArray()
                .getValuesAs(JsonString::getString);
    }

    private void press(String deed) {
        String button = "document.querySelector('button[value=" + deed + "]')";
        browser.await("!" + button + ".disabled");
        browser.value(button + ".click()");
        browser.await("!" + button + ".disabled");
    }
}
