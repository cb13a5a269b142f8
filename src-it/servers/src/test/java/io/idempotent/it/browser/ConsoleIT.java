// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient;
import io.idempotent.it.SharedInstallation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

import static io.idempotent.it.browser.Browser.Key.ENTER;
import static io.idempotent.it.browser.Browser.Key.TAB;
import static io.idempotent.it.browser.Console.NONE_IN_DOUBT;
import static io.idempotent.it.browser.Console.ONE_IN_DOUBT;
import static org.assertj.core.api.Assertions.assertThat;

/** The console of the sample, behind the sample's login. */
@ExtendWith(SharedInstallation.class)
@ResourceLock(SharedInstallation.NAME)
@Tag("slow")
class ConsoleIT extends WithBrowser {
    private static final String SETTLE_WHAT_OTHERS_LEFT = """
            (async () => {
              const records = location.origin + "/api/idempotent/records";
              const headers = { "Content-Type": "application/json", "X-Requested-By": "test" };
              const body = JSON.stringify({ why: "left by another test" });
              for (;;) {
                const left = (await (await fetch(records)).json()).records;
                if (left.length === 0) {
                  return;
                }
                for (const record of left) {
                  await fetch(records + "/" + record.id + "/free", { method: "POST", headers, body });
                }
              }
            })()""";

    private SampleClient desk;
    private URI address;

    @BeforeEach
    void open(Installation installation) {
        desk = installation.desk();
        address = URI.create(
                "http://clerk:desk@" + installation.server().address().getAuthority() + "/api/login");
        browser.open(address, "document.querySelector('#doubts-heading')");
        browser.value(SETTLE_WHAT_OTHERS_LEFT);
    }

    @AfterEach
    void calm() {
        desk.endTrouble();
    }

    @Test
    void chargeInDoubt_isSettledWithTheKeyboard() throws Exception {
        String charge = chargeInDoubt();

        Console.free(browser, address, "charge");

        assertThat(charge(charge)).isEqualTo(200);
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

        browser.value("document.querySelector('#doubts button').click()");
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
        browser.value("document.querySelector('#doubts button').click()");
        browser.value("document.querySelector('#compute').open = true");
        browser.value("document.querySelector('#child-name').focus()");
        browser.type("charge");
        browser.press(ENTER);
        browser.await("document.querySelector('#computed code')");
        assertThat(browser.text("document.querySelector('#computed code').textContent"))
                .matches("[0-9a-f]{32}");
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
    void typedResultAndAbsentKeyPart_areSentUnchanged() throws Exception {
        chargeInDoubt();
        browser.open(address, ONE_IN_DOUBT);
        browser.value("""
                (() => {
                  window.sent = [];
                  const send = window.fetch;
                  window.fetch = (url, init) => (init.body ? new Promise(() => sent.push(init.body)) : send(url, init));
                })()""");

        browser.value("document.querySelector('#operation').value = 'charge'");
        browser.value("document.querySelector('#key').value = 'a\\n(absent)'");
        browser.value("document.querySelector('#search form button').click()");
        browser.value("document.querySelector('#doubts button').click()");
        browser.type("found");
        browser.value("document.querySelector('#result').value = '9007199254740993'");
        browser.value("document.querySelector('button[value=happened]').click()");

        browser.await("sent.length === 2");
        assertThat(browser.text("sent.join()")).contains("[\"a\",null]", "\"result\":9007199254740993");
    }

    private void openFound(String charge) {
        browser.value("document.querySelector('#operation').value = 'charge'");
        browser.value("document.querySelector('#key').value = '" + charge + "'");
        browser.value("document.querySelector('#caller').value = 'clerk'");
        browser.value("document.querySelector('#search form button').click()");
        browser.await("document.querySelector('#search tbody button')");
        browser.value("document.querySelector('#search tbody button').click()");
    }

    private void decide(String step) {
        browser.value("document.querySelector('#why').value = 'asked for'");
        browser.value("document.querySelector('button[value=" + step + "]').click()");
        browser.await("!document.querySelector('dialog').open");
    }

    /** A new one, whose response was lost. */
    private String chargeInDoubt() throws IOException {
        String number = UUID.randomUUID().toString();
        desk.makeTrouble(100, 0, Duration.ZERO);
        assertThat(charge(number)).isEqualTo(504);
        desk.endTrouble();
        return number;
    }

    private int charge(String number) throws IOException {
        String body = "{\"number\":\"" + number + "\",\"amount\":49}";
        return desk.trade(SampleClient.Method.GUARDED, "charges", number, body).statusCode();
    }
}
