// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.browser.Browser;
import io.idempotent.it.browser.WebDriverPage;
import io.idempotent.testing.Page;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** On each form of the manual, one intended order is one row, another is another row, and the page tells the truth. */
@Tag("slow")
class FormsIT {
    @AutoClose
    private static Browser browser;

    @AutoClose
    private static RunningShop shop;

    @BeforeAll
    static void start(TestInfo test) throws IOException {
        browser = Browser.start(test);
        shop = new RunningShop();
    }

    static Stream<Arguments> cells() {
        return Stream.of(Situation.values())
                .flatMap(situation -> Stream.of(Form.values()).map(form -> Arguments.of(situation, form)));
    }

    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("cells")
    void eachIntendedOrder_isOneRow(Situation situation, Form form) {
        shop.query("DELETE FROM booking RETURNING id");
        try (Visit visit = new Visit(browser, form, shop)) {
            situation.steps.accept(visit);
            shop.awaitEndOfOrders();
            assertThat(shop.query("SELECT orderno FROM booking ORDER BY id"))
                    .isEqualTo(situation.expectedRows(form.key));

            visit.openForm().order("jam");
        }
        assertThat(shop.query("SELECT id FROM booking"))
                .hasSize(situation.expectedRows(form.key).size() + 1);
        assertThat(shop.log().lines()).noneMatch(line -> line.contains("IDEMPOTENT-78"));
    }

    @Nested
    class InChromium extends BrowserClientContract {
        InChromium() {
            super(shop, browser::newTab);
        }
    }

    @Nested
    class InFirefox extends BrowserClientContract {
        InFirefox() {
            super(shop, WebDriverPage::inFirefox);
        }
    }

    @Nested
    class InWebKit extends BrowserClientContract {
        InWebKit() {
            super(shop, WebDriverPage::inWebKit);
        }
    }

    @Test
    void basket_isOrderedOnce_andAnOldFormLeavesTheNextBasketAlone() {
        shop.query("DELETE FROM booking RETURNING id");
        try (Visit visit = new Visit(browser, Form.FACES_WITH_ID, shop)) {
            Tab first = visit.openForm().visit("basket.xhtml").click("add:tea").visit("basket.xhtml");
            first.click().confirms("tea").back(1).click().confirms("tea");

            Tab second = visit.openForm()
                    .visit("basket.xhtml")
                    .click()
                    .shows("basket is empty")
                    .click("add:milk");
            first.back(1).click().confirms("tea");
            second.click().confirms("milk");
        }
        assertThat(shop.query("SELECT orderno FROM booking ORDER BY id")).containsExactly("tea", "milk");
    }

    @Test
    void basket_belongsToOneTabsOrder_andReturnsIfThatOrderFails() throws SQLException {
        shop.query("DELETE FROM booking RETURNING id");
        try (Visit visit = new Visit(browser, Form.FACES_WITH_ID, shop)) {
            Tab first = visit.openForm().visit("basket.xhtml").click("add:tea");
            Tab second = visit.openForm().visit("basket.xhtml");
            try (Connection stall = shop.stallOrders()) {
                first.beginClick();
                shop.awaitStalledOrder();
                second.click().shows("basket is empty");

                shop.query("SELECT pg_cancel_backend(pid) FROM pg_locks WHERE NOT granted");
                assertThat(first.awaitResponse().hasConfirmation()).isFalse();
                stall.rollback();
            }
            second.click().confirms("tea");
        }
        assertThat(shop.query("SELECT orderno FROM booking")).containsExactly("tea");
    }

    /** The first redirect destroys the view's bean while the other submissions are running. */
    @Test
    void burstOnAViewScopedPage_getsOneConfirmation() {
        shop.query("DELETE FROM booking RETURNING id");
        try (Visit visit = new Visit(browser, Form.FACES_WITH_ID, shop)) {
            Tab tab = visit.openForm().visit("basket.xhtml").click("add:tea");
            String responses = tab.browser().text("""
                    (async () => {
                      const form = document.forms.order;
                      const body = new URLSearchParams(new FormData(form, form["order:submit"]));
                      const submit = async () => (await fetch(form.action, { method: "POST", body })).url;
                      return (await Promise.all(Array.from({ length: 20 }, submit))).join("\\n");
                    })()""");

            List<String> orders = shop.query("SELECT id FROM booking");
            assertThat(orders).hasSize(1);
            assertThat(responses.lines()).hasSize(20).allMatch(url -> url.endsWith("confirmation=" + orders.get(0)));
        }
    }

    @Test
    void formWithoutItsId_failsWithARemedy() {
        shop.query("DELETE FROM booking RETURNING id");
        try (Visit visit = new Visit(browser, Form.FACES_WITH_ID, shop)) {
            Tab tab = visit.openForm().enter("tea");
            tab.browser().value("document.getElementById('order:formId').remove()");
            tab.click().shows("no valid form id");
        }
        assertThat(shop.query("SELECT id FROM booking")).isEmpty();
    }

    @Test
    void recipe_listsExactlyTheExemptions() throws IOException {
        assertThat(Page.source("docs/tasks/form.md")
                        .lines()
                        .dropWhile(line -> !line.startsWith("|"))
                        .takeWhile(line -> line.startsWith("|"))
                        .skip(2))
                .containsExactlyElementsOf(Stream.of(Situation.values())
                        .filter(situation -> !situation.exempt.isEmpty())
                        .map(FormsIT::tableRow)
                        .toList());
    }

    private static String tableRow(Situation situation) {
        return Stream.of(Form.Key.values())
                .map(key -> switch (situation.expectedRows(key).size() - situation.intended.size()) {
                    case 0 -> "safe";
                    case 1 -> "**orders twice**";
                    default -> "**loses an order**";
                })
                .collect(Collectors.joining(" | ", "| " + situation.words + " | ", " |"));
    }

    @Test
    void guide_hasTheShopsPageAndScript() throws IOException {
        String page = Files.readString(RunningShop.SOURCES.resolve("webapp/order.html"));
        String script =
                Files.readString(RunningShop.SOURCES.resolve("webapp/order.js")).replace("api/", "");

        assertThat(Page.of("tasks/browser.md").blocks("html"))
                .singleElement()
                .asString()
                .endsWith(page.replace("api/", "").replace(" src=\"order.js\">", ">\n" + script));
    }
}
