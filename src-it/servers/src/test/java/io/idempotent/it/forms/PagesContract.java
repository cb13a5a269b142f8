// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.idempotent.it.browser.Browser;
import io.idempotent.it.browser.WithBrowser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The shop's own pages are fit to copy: they have labels, check their input, and say what has happened. */
@Execution(ExecutionMode.SAME_THREAD)
abstract class PagesContract {
    private static final String FORMS_WITH_INPUTS = """
            TOKEN_PAGE,      order.html
            SERVLET_WITH_ID, order
            FACES_WITH_ID,   checkout.xhtml
            AJAX_THAT_STAYS, ajax-order.xhtml
            """;
    private static final String AJAX_FORMS = """
            AJAX_THAT_STAYS,    ajax-order.xhtml
            BUTTON_IN_EACH_ROW, articles.xhtml
            """;
    private static final String TECHNICAL_DETAILS = "(?i)exception|insert into|sql|<html";

    private final RunningShop shop;
    private final Browser browser;

    PagesContract(RunningShop shop, Browser browser) {
        this.shop = shop;
        this.browser = browser;
    }

    @BeforeEach
    void deleteOrders() {
        shop.deleteOrders();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "index.html",
                "order.html",
                "order",
                "checkout.xhtml",
                "ajax-order.xhtml",
                "articles.xhtml",
                "basket.xhtml",
                "transfers.html",
                "orders.xhtml",
                "error.html"
            })
    void page_hasAHeadingLabelsAndALinkToTheOrders_andFitsAPhone(String path) {
        try (Visit visit = new Visit(browser, Form.FACES_WITH_ID, shop)) {
            Browser page = visit.openForm().visit(path).browser();

            assertThat(page.read("h1")).isNotBlank().isEqualTo(page.text("document.title"));
            assertThat(page.text("document.characterSet")).isEqualTo("UTF-8");
            assertThat(page.read("a[href='orders.xhtml']")).isEqualTo("Your orders");
            assertThat(page.text("""
                    [...document.querySelectorAll("input:not([type=hidden], [type=submit])")]
                      .filter((input) => !input.labels[0]?.innerText.trim()).map((input) => input.outerHTML).join()""")).isEmpty();
            assertThat(page.listErrors()).allMatch(error -> error.contains("favicon"));
            WithBrowser.checkBothWidths(page, "shop-" + path);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = FORMS_WITH_INPUTS)
    void invalidInput_getsARemedy_andAnyOtherTextIsStoredAsTyped(Form form, String path) {
        try (Visit visit = new Visit(browser, form, shop)) {
            Tab tab = visit.openForm().visit(path);
            for (String amount : List.of("", "0", "-5", "1.5", "99999999999")) {
                submitUnchecked(tab, "\"><b>tea", amount).shows("Enter (an|the) amount");
            }
            assertThat(tab.browser().text("document.querySelector('[name$=article]').value"))
                    .isEqualTo("\"><b>tea");
            WithBrowser.checkBothWidths(tab.browser(), "shop-invalid-" + path);
            for (String article : List.of(" ", "x".repeat(70))) {
                submitUnchecked(tab, article, "5").shows("Enter an article");
            }
            assertThat(shop.listOrders()).isEmpty();

            tab.order("茶 <b>&amp;");
            WithBrowser.checkBothWidths(tab.browser(), "shop-placed-" + path);
            assertThat(tab.visit("orders.xhtml").text()).contains("5 × 茶 <b>&amp;");
        }
    }

    /** Turns the browser's own checks off, so that those of the server must hold. A new user has tokens left. */
    private static Tab submitUnchecked(Tab tab, String article, String amount) {
        tab.logIn(UUID.randomUUID().toString()).browser().value("document.forms[0].noValidate = true");
        return tab.enter(article, amount).click();
    }

    @ParameterizedTest
    @CsvSource(textBlock = FORMS_WITH_INPUTS + "BUTTON_IN_EACH_ROW, articles.xhtml\nBASKET, basket.xhtml")
    void failedInsert_showsNoDetails_andTheNextClickOrders(Form form, String path) throws SQLException {
        try (Visit visit = new Visit(browser, form, shop)) {
            Tab tab = visit.openForm().visit(path).enter("tea");
            try (Connection stall = shop.stallOrders()) {
                tab.beginClick();
                shop.failStalledOrder();
                assertThat(tab.awaitResponse().shows("Not confirmed").text()).doesNotContainPattern(TECHNICAL_DETAILS);
            }
            tab.click().confirms("tea");
        }
        assertThat(shop.listOrders()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(textBlock = AJAX_FORMS)
    void ajaxPage_reportsALostResponseAndAnExpiredSession_andItsAdviceOrdersOnce(Form form, String path) {
        try (Visit visit = new Visit(browser, form, shop)) {
            Tab tab =
                    visit.openForm().visit(path).loseResponse("tea").shows("Not confirmed. .* press the button again");
            WithBrowser.checkBothWidths(tab.browser(), "shop-unconfirmed-" + path);

            tab.browser().send("Network.deleteCookies", Map.of("name", "JSESSIONID", "domain", tab.host()));
            tab.click().shows("has expired. Reload it");
            assertThat(tab.reload().order("tea").text()).doesNotContain("Not confirmed");
        }
        assertThat(shop.listOrders()).hasSize(1);
    }

    @Test
    void ajaxPage_removesTheLastConfirmation_whenItIsOffline() {
        try (Visit visit = new Visit(browser, Form.AJAX_THAT_STAYS, shop)) {
            Tab tab = visit.openForm().visit("ajax-order.xhtml").order("tea");

            setOffline(tab, true).enter("milk").click().shows("Not confirmed");
            assertThat(setOffline(tab, false).click().confirms("milk").text()).doesNotContain("Not confirmed");
        }
    }

    private static Tab setOffline(Tab tab, boolean isOffline) {
        Map<String, Object> conditions =
                Map.of("offline", isOffline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1);
        tab.browser().send("Network.emulateNetworkConditions", conditions);
        return tab;
    }

    @Test
    void tokenPage_retainsWhatIsTypedWhileItSends() throws SQLException {
        try (Visit visit = new Visit(browser, Form.TOKEN_PAGE, shop)) {
            Tab tab = visit.openForm().enter("tea");
            try (Connection stall = shop.stallOrders()) {
                tab.beginClick();
                shop.awaitStalledOrder();
                tab.enter("milk");
            }
            tab.awaitResponse().confirms("tea").click().confirms("milk");
        }
    }

    @Test
    void basket_addsOnceDespiteAReload_needsAnAddress_andOnlyItsCustomerSeesTheOrder() {
        try (Visit visit = new Visit(browser, Form.BASKET, shop)) {
            Tab tab = visit.openForm().click("add:tea").reload().shows("In the basket: 1 × tea");
            tab.browser().fill("[name$=address]", " ");
            tab.click().shows("Enter an address");
            tab.browser().fill("[name$=address]", "東京 1");
            assertThat(tab.click().confirms("tea").text()).contains("It goes to 東京 1.");
            WithBrowser.checkBothWidths(tab.browser(), "shop-placed-basket");

            tab.browser().send("Network.clearBrowserCookies", Map.of());
            assertThat(tab.reload().shows("has no orders").text()).doesNotContain("東京");
        }
    }

    @Test
    void transferWithoutAPositiveAmount_isRejectedByThePageAndByTheApi() {
        try (Browser tab = browser.newTab();
                JsonPage page = new JsonPage(tab, shop)) {
            page.enter("bob", -5).click("bob");
            assertThat(tab.read("#bob output")).isEmpty();
            for (String amount : List.of("-5", "null")) {
                String request =
                        "{headers: {'Content-Type': 'application/json'}, body: '{\"to\": \"bob\", \"amount\": %s}'}";
                page.call("post('api/transfers', " + request.formatted(amount) + ")", "400");
            }
            assertThat(shop.query("SELECT id FROM booking")).isEmpty();

            page.enter("bob", 5).pay("bob", "has received 5");
        }
    }
}
