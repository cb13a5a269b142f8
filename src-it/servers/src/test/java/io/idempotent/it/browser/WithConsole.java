// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient;
import io.idempotent.it.SharedInstallation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

import static io.idempotent.it.browser.Browser.Key.ENTER;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests that begin in the sample's console, with no call in doubt. */
@ExtendWith(SharedInstallation.class)
@ResourceLock(SharedInstallation.NAME)
abstract class WithConsole extends WithBrowser {
    SampleClient desk;
    URI address;

    @BeforeEach
    void open(Installation installation) {
        desk = installation.desk();
        address = URI.create(
                "http://clerk:desk@" + installation.server().address().getAuthority() + "/api/login");
        browser.open(address, "document.querySelector('#doubts-heading')");
        Console.settleAll(browser, "free");
    }

    @AfterEach
    void calm() {
        desk.endTrouble();
    }

    /** Opens the dialog of a section's first row, and waits until it has read the call. */
    static void openFirst(Browser tab, String section) {
        tab.await("document.querySelector('#" + section + " tbody button')");
        tab.focus("#" + section + " tbody button");
        tab.press(ENTER);
        tab.await(
                "document.querySelector('dialog').open && !/^Reading/.test(document.querySelector('#decision-outcome').innerText)");
    }

    /** Gives a reason, and presses the button of an action. */
    static void choose(Browser tab, String step) {
        tab.fill("#why", "asked for");
        tab.focus("button[value=" + step + "]");
        tab.press(ENTER);
    }

    final void decide(String step) {
        choose(browser, step);
        browser.await("!document.querySelector('dialog').open");
    }

    final String searchByPart(String part) {
        browser.fill("#part", part);
        browser.press(ENTER);
        awaitEnd("#calls-status");
        return readText("#calls");
    }

    final String searchByKey(String operation, String key, String caller) {
        browser.fill("#operation", operation);
        browser.fill("#key", key);
        browser.fill("#caller", caller);
        browser.press(ENTER);
        awaitEnd("#search-status");
        return readText("#search-status");
    }

    final void awaitEnd(String outcome) {
        browser.await("document.querySelector('" + outcome + "').ariaBusy === 'false'");
    }

    final String readText(String selector) {
        return browser.read(selector);
    }

    /** A new one, whose response was lost. */
    final String chargeInDoubt() throws IOException {
        String number = UUID.randomUUID().toString();
        desk.makeTrouble(100, 0, Duration.ZERO);
        assertThat(charge(number)).isEqualTo(504);
        desk.endTrouble();
        return number;
    }

    final int charge(String number) throws IOException {
        return send(number).statusCode();
    }

    final HttpResponse<String> send(String number) throws IOException {
        String body = "{\"number\":\"" + number + "\",\"amount\":49}";
        return desk.trade(SampleClient.Method.GUARDED, "charges", number, body);
    }
}
