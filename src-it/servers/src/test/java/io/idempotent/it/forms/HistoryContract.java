// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import io.idempotent.it.browser.ScriptedPage;
import io.idempotent.testing.Covering;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A form's id belongs to its entry in the browser's history: Back and a reload retain it, and no other entry gets it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
abstract class HistoryContract {
    private static final String SERVLET = "order";
    private static final String FACES = "checkout.xhtml";

    enum BackForwardCache {
        ON,
        OFF
    }

    /** What a customer does after an order, in any order. */
    enum Step {
        BACK,
        RELOAD,
        SECOND_TAB,
        BOOKMARK
    }

    record Path(String form, List<Step> steps) {
        /** A short run needs each step directly after each other one, and each first step on each form. */
        List<?> features() {
            return List.of(
                    steps.subList(0, 2), steps.subList(1, 3), steps.subList(2, 4), List.of(form, steps.getFirst()));
        }
    }

    private final RunningShop shop;
    private final BackForwardCache cache;
    private final Function<TestInfo, ScriptedPage> opening;

    @AutoClose
    private ScriptedPage browser;

    private List<ScriptedPage> tabs;
    private Network network;
    private HistoryTab first;
    private HistoryTab second;

    HistoryContract(RunningShop shop, BackForwardCache cache, Function<TestInfo, ScriptedPage> opening) {
        this.shop = shop;
        this.cache = cache;
        this.opening = opening;
    }

    @BeforeAll
    void openTabs(TestInfo test) {
        browser = opening.apply(test);
        tabs = List.of(browser.newTab(), browser.newTab());
    }

    /** Each network has its own port, and so its own copies in the browser's cache. */
    @BeforeEach
    void enterShop() {
        shop.deleteOrders();
        network = new Network(shop.port());
        // In a new session, Faces would add the session's id to the first form's URLs.
        first = new HistoryTab(tabs.getFirst(), network).visit("basket.xhtml");
        second = new HistoryTab(tabs.getLast(), network);
    }

    @AfterEach
    void closeNetwork() {
        network.close();
    }

    /** The two forms take turns, and swap them with the cache. So each browser plays each order on each form. */
    List<Path> paths() {
        List<Path> all = new ArrayList<>();
        for (List<Step> steps : permute(List.of()).toList()) {
            boolean isServletsTurn = (all.size() % 2 == 0) == (cache == BackForwardCache.ON);
            all.add(new Path(isServletsTurn ? SERVLET : FACES, steps));
        }
        return Covering.isWide() ? Covering.sample(all, Path::features) : all;
    }

    private static Stream<List<Step>> permute(List<Step> start) {
        if (start.size() == Step.values().length) {
            return Stream.of(start);
        }
        return Stream.of(Step.values())
                .filter(step -> !start.contains(step))
                .flatMap(step ->
                        permute(Stream.concat(start.stream(), Stream.of(step)).toList()));
    }

    @ParameterizedTest
    @MethodSource("paths")
    void resubmission_getsItsOwnConfirmation_andTheOtherTabItsOwnOrder(Path path) {
        String id = first.visit(path.form()).readFormId();
        String firstPage = first.order("tea");
        String confirmation = readConfirmation(firstPage);
        assertThat(firstPage).doesNotContain("counts once");

        path.steps().forEach(step -> take(step, path.form(), id));

        assertThat(first.readFormId()).isEqualTo(id);
        assertThat(first.order("tea")).contains(confirmation + " is placed", "counts once");
        assertThat(readConfirmation(second.order("tea"))).isNotEqualTo(confirmation);
        assertThat(shop.listOrders()).hasSize(2);
    }

    private void take(Step step, String form, String usedId) {
        switch (step) {
            case BACK -> first.back(1);
            case RELOAD -> first.reload();
            case SECOND_TAB -> assertThat(second.visit(form).readFormId()).isNotEqualTo(usedId);
            case BOOKMARK -> {
                assertThat(first.visit("index.html").visit(form).readFormId()).isNotEqualTo(usedId);
                first.back(2);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVLET, FACES})
    void changedSubmissionAfterBack_getsAMessage_andThenItsOwnOrder(String form) {
        first.visit(form).page().text("window.mark = 'ON'");
        first.order("tea");
        second.visit(form);

        assertThat(first.back(1).page().text("window.mark ?? 'OFF'"))
                .as("the back/forward cache")
                .isEqualTo(cache.name());
        assertThat(first.order("milk")).contains("already submitted").doesNotContain("is placed");
        assertThat(first.order("milk")).contains("is placed: 5 × milk");
        assertThat(shop.listOrders()).containsExactly("5 × tea", "5 × milk");
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVLET, FACES})
    void pageThatIsNeverCached_retainsItsId_andALinkToItOpensANewForm(String form) {
        network.addedResponseHeaders = "Cache-Control: no-store\r\n";
        first.visit(form).order("tea");

        first.back(1).order("tea");
        assertThat(shop.listOrders()).hasSize(1);
        first.back(1).follow(form).order("tea");
        assertThat(shop.listOrders()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVLET, FACES})
    void stateOfThePagesOwnScript_staysBesideTheId(String form) {
        String id = first.visit(form).readFormId();
        first.page().text("history.replaceState({tab: 'details'}, '')");
        first.order("tea");
        second.visit(form);

        assertThat(first.back(1).readFormId()).isEqualTo(id);
        assertThat(first.page().text("history.state.tab")).isEqualTo("details");
    }

    private static String readConfirmation(String page) {
        assertThat(page).contains("is placed");
        return page.replaceFirst("(?s).*(Order \\d+) is placed.*", "$1");
    }
}
