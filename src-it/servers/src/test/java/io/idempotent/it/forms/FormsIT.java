// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.browser.Browser;
import io.idempotent.testing.Page;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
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

    @ParameterizedTest
    @EnumSource
    void eachIntendedRequestOfAJsonPage_isOneRow(JsonSituation situation) {
        shop.query("DELETE FROM booking RETURNING id");
        try (JsonPage page = new JsonPage(browser, shop)) {
            situation.steps.accept(page);
            shop.awaitEndOfOrders();

            assertThat(shop.query("SELECT id FROM booking")).hasSize(situation.rows);
            assertThat(page.questions()).isEqualTo(situation.questions);
        }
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
                Files.readString(RunningShop.SOURCES.resolve("webapp/order.js")).replace("./", "./orders/");

        assertThat(Page.of("tasks/browser.md").blocks("html"))
                .singleElement()
                .asString()
                .endsWith(page.replace("api/", "").replace(" src=\"order.js\">", ">\n" + script));
    }
}
