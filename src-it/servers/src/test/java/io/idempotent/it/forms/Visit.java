// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import io.idempotent.it.browser.Browser;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** Plays one {@link Situation} on one form, with a new customer. Each step asserts that the page tells the truth. */
final class Visit implements AutoCloseable {
    private final Browser browser;
    private final Form form;
    private final RunningShop shop;
    private final Network network;
    private String user = UUID.randomUUID().toString();
    private final List<Tab> tabs = new ArrayList<>();

    Visit(Browser browser, Form form, RunningShop shop) {
        this.browser = browser;
        this.form = form;
        this.shop = shop;
        this.network = new Network(shop.port());
        endSession();
    }

    private void endSession() {
        browser.send("Network.clearBrowserCookies", Map.of());
    }

    Tab guestTab() {
        Tab tab = new Tab(browser.newTab(), form, network, shop);
        tabs.add(tab);
        return tab;
    }

    Tab openForm() {
        return guestTab().logIn(user).open();
    }

    private Tab afterLostResponse() {
        Tab tab = openForm().loseResponse("tea");
        shop.letMinutesPass();
        return tab;
    }

    /** Without a script or Ajax, the browser has replaced the form with its error page. */
    private Tab formAfterLostResponse() {
        Tab tab = afterLostResponse();
        if (form == Form.BASKET) {
            // This form posts to its own URL, so the error page can also take its place in the history.
            return tab.visit("index.html").open();
        }
        return form.navigates() ? tab.back(1) : tab;
    }

    void doubleClickOnQuickOrder() {
        Tab tab = openForm().enter("tea");
        network.responses = new CountDownLatch(1);
        tab.clickTwice(() -> Eventually.holds(RunningShop.TIMEOUT, () -> network.respondedOrders.get() == 1));
        network.responses.countDown();
        tab.awaitResponse().confirms("tea");
    }

    void secondClickAfterTheResponse() {
        Tab tab = openForm().order("tea");
        assertThat(tab.click().confirms("tea").isEmpty()).isTrue();
        assertThat(tab.text()).doesNotContain("Enter an");
    }

    void sameOrderOnTheSameForm() {
        openForm().order("tea").order("tea");
    }

    void doubleClickOnSlowOrder() throws SQLException {
        Tab tab = openForm().enter("tea");
        try (Connection stall = shop.stallOrders()) {
            tab.clickTwice(shop::awaitStalledOrder);
            // The order outlasts the default waitLimit of two seconds.
            Eventually.pause(Duration.ofSeconds(3));
        }
        tab.awaitResponse().confirms("tea");
    }

    void differentOrderOnTheSameForm() {
        Tab tab = openForm().order("tea");
        if (!form.stays()) {
            tab.back(1);
            if (form.hasOneKeyForAllArticles()) {
                assertThat(tab.enter("milk").click().shows("already submitted").isEmpty())
                        .isTrue();
            }
        }
        tab.order("milk");
    }

    void sameOrderLater() {
        Tab tab = openForm().order("tea");
        shop.letMinutesPass();
        tab.open().order("tea");
    }

    void twoTabs(String secondArticle) {
        Tab first = openForm();
        Tab second = openForm();
        first.order("tea");
        second.order(secondArticle);
    }

    void twoUsers() {
        openForm().order("tea");
        endSession();
        guestTab().logIn("other-" + user).open().order("tea");
    }

    /** Chromium sends the request again by itself if it has used the connection before. */
    void brokenConnection() throws SQLException, IOException {
        Tab tab = openForm().enter("tea");
        try (Connection stall = shop.stallOrders()) {
            tab.beginClick();
            shop.awaitStalledOrder();
            network.proxy.breakConnections();
            if (form.hasScript()) {
                tab.awaitResponse().shows("Not confirmed");
            }
        }
        shop.awaitEndOfOrders();
        Eventually.holds(
                RunningShop.TIMEOUT,
                () -> tab.awaitResponse().hasConfirmation()
                        || tab.showsFailure().retry().hasConfirmation());
        tab.confirms("tea");
    }

    void lostResponseAndClick() {
        formAfterLostResponse().resubmit("tea");
    }

    void lostResponseAndReload() {
        Tab tab = afterLostResponse().reload();
        if (form.navigates()) {
            tab.confirms("tea");
        } else {
            tab.resubmit("tea");
        }
    }

    void lostResponseAndRedraw(String button) {
        afterLostResponse().redrawBy(button).resubmit("tea");
    }

    void lostResponseAndNewForm() {
        afterLostResponse().visit("index.html").open().resubmit("tea");
    }

    void lostResponseAndOtherTab() {
        afterLostResponse();
        openForm().resubmit("tea");
    }

    void lostResponseAndDifferentOrder() {
        Tab tab = formAfterLostResponse();
        if (form.hasOneKeyForAllArticles()) {
            tab.answer(false)
                    .enter("milk")
                    .click()
                    .shows("already submitted|may have succeeded")
                    .answer(true);
        }
        tab.order("milk");
    }

    void lostResponseAndLogin() {
        Tab tab =
                guestTab().open().loseResponse("tea").logIn(user).answer(false).retry();
        if (form.hasScript()) {
            tab.shows("may have succeeded");
        } else {
            tab.confirms("tea");
        }
    }

    void backAtOnce() {
        Tab tab = openForm().order("tea");
        resubmit((form.stays() ? tab.visit("index.html") : tab).back(1));
    }

    void backAfterOtherPages() {
        // In a new session, Faces adds the session's id to the form's action, which is then another URL anyway.
        Tab tab = openForm().visit("index.html").open().order("tea");
        resubmit(tab.backFromAfar(form.stays() ? 0 : 1));
    }

    /** The HTTP cache then has the second tab's copy of the page. */
    void backBesideASecondTab() {
        Tab first = openForm().visit("index.html").open();
        Tab second = openForm();
        first.order("tea").backFromAfar(1).resubmit("tea");
        second.order("tea");
    }

    /** A page that has stayed is empty, and so a new form. The other forms must recognize the order even if it is typed again. */
    private void resubmit(Tab tab) {
        if (!form.stays()) {
            tab.resubmit("tea");
        } else {
            assertThat(tab.click().isEmpty()).isTrue();
        }
    }

    void rejectedAndCorrected(String amount, String message) {
        Tab tab = openForm().enter("tea", amount).click().shows(message);
        assertThat(shop.query("SELECT id FROM booking")).isEmpty();
        tab.order("tea");
    }

    void loginInAnotherTab() {
        guestTab().open().logIn("other-" + user).order("tea");
    }

    void oldPage() {
        if (form.hasScript()) {
            shop.setTokenAge(2);
        }
        // The first page of a session has the session's id in its form, which would outlive the cookie.
        Tab tab = openForm().open();
        if (form.hasScript()) {
            shop.setTokenAge(0);
        }
        endSession();
        if (form.isFaces()) {
            tab.enter("tea").click().shows("expired").open();
        }
        tab.order("tea");
    }

    void rateLimitForTokens() {
        Tab tab = openForm();
        tab.browser().value("""
                (async () => {
                  const request = { method: "POST", headers: { "X-Requested-With": "fetch" } };
                  for (let taken = 0; taken < 10; taken++) await fetch("api/idempotent/token", request);
                })()""");
        if (form.hasScript()) {
            tab.enter("tea").click().shows("issued no token");
            assertThat(shop.query("SELECT id FROM booking")).isEmpty();
            // Another user has tokens left, as this one will in a minute.
            user = "other-" + user;
            tab.logIn(user);
        }
        tab.order("tea");
    }

    @Override
    public void close() {
        tabs.forEach(tab -> tab.browser().close());
        network.close();
    }
}
