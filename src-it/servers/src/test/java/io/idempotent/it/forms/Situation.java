// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.util.List;
import java.util.Set;

import io.idempotent.it.forms.Form.Key;
import org.assertj.core.api.ThrowingConsumer;

/** What a user does or suffers, the orders that the user intends, and the keys that cannot protect those. */
enum Situation {
    DOUBLE_CLICK_ON_QUICK_ORDER("double-clicks on a quick order", Visit::doubleClickOnQuickOrder, List.of("tea")),
    DOUBLE_CLICK_ON_SLOW_ORDER("double-clicks on a slow order", Visit::doubleClickOnSlowOrder, List.of("tea")),
    SLOW_DOUBLE_CLICK("clicks again just after the response", Visit::secondClickAfterTheResponse, List.of("tea")),
    SAME_ORDER_ON_THE_SAME_FORM("fills in the same order again", Visit::sameOrderOnTheSameForm, List.of("tea", "tea")),
    DIFFERENT_ORDER_ON_THE_SAME_FORM(
            "changes the form for a second order", Visit::differentOrderOnTheSameForm, List.of("tea", "milk")),
    SAME_ORDER_LATER("orders the same again later", Visit::sameOrderLater, List.of("tea", "tea")),
    TWO_TABS("orders in two tabs", visit -> visit.twoTabs("milk"), List.of("tea", "milk")),
    TWO_USERS("orders the same as another user", Visit::twoUsers, List.of("tea", "tea")),
    BROKEN_CONNECTION("loses the connection during the order", Visit::brokenConnection, List.of("tea")),
    LOST_RESPONSE_AND_CLICK("loses the response, and later clicks again", Visit::lostResponseAndClick, List.of("tea")),
    LOST_RESPONSE_AND_RELOAD("loses the response, and later reloads", Visit::lostResponseAndReload, List.of("tea")),
    LOST_RESPONSE_AND_REDRAW(
            "loses the response, and redraws the form", visit -> visit.lostResponseAndRedraw("redraw"), List.of("tea")),
    LOST_RESPONSE_AND_REDRAW_BY_ANOTHER_FORM(
            "loses the response, and another form redraws this one",
            visit -> visit.lostResponseAndRedraw("other"),
            List.of("tea"),
            Key.ID_WITH_AJAX),
    LOST_RESPONSE_AND_NEW_FORM(
            "loses the response, and later opens a new form",
            Visit::lostResponseAndNewForm,
            List.of("tea"),
            Key.ID,
            Key.ID_WITH_AJAX),
    LOST_RESPONSE_AND_OTHER_TAB(
            "loses the response, and later uses another tab",
            Visit::lostResponseAndOtherTab,
            List.of("tea"),
            Key.TOKEN,
            Key.ID,
            Key.ID_WITH_AJAX),
    LOST_RESPONSE_AND_DIFFERENT_ORDER(
            "loses the response, and orders something else",
            Visit::lostResponseAndDifferentOrder,
            List.of("tea", "milk")),
    LOST_RESPONSE_AND_LOGIN("loses the response, logs in, and retries", Visit::lostResponseAndLogin, List.of("tea")),
    BACK_AT_ONCE("goes back at once, and submits again", Visit::backAtOnce, List.of("tea")),
    BACK_AFTER_OTHER_PAGES("goes back later, and submits again", Visit::backAfterOtherPages, List.of("tea")),
    BACK_BESIDE_A_SECOND_TAB(
            "goes back beside a second tab, and submits both", Visit::backBesideASecondTab, List.of("tea", "tea")),
    EQUAL_ORDERS_IN_TWO_TABS(
            "wants the same order twice, in two tabs", visit -> visit.twoTabs("tea"), List.of("tea", "tea")),
    REJECTED_FORM(
            "corrects a rejected form", visit -> visit.rejectedAndCorrected("many", "whole number"), List.of("tea")),
    OUT_OF_STOCK(
            "gets the method's own 409", visit -> visit.rejectedAndCorrected("500", "Out of stock"), List.of("tea")),
    LOGIN_IN_ANOTHER_TAB("logs in in another tab", Visit::loginInAnotherTab, List.of("tea")),
    OLD_PAGE("submits an old page", Visit::oldPage, List.of("tea")),
    RATE_LIMIT_FOR_TOKENS("meets the rate limit for tokens", Visit::rateLimitForTokens, List.of("tea"));

    final String words;
    final ThrowingConsumer<Visit> steps;
    final List<String> intended;
    final Set<Key> exempt;

    Situation(String words, ThrowingConsumer<Visit> steps, List<String> intended, Key... exempt) {
        this.words = words;
        this.steps = steps;
        this.intended = intended;
        this.exempt = Set.of(exempt);
    }

    /** Neither Ajax nor a basket changes how logins, sessions and tokens work, so those run on the other forms. */
    boolean appliesTo(Form form) {
        return switch (this) {
            case SLOW_DOUBLE_CLICK -> form.stays();
            case BACK_BESIDE_A_SECOND_TAB -> !form.stays();
            case SAME_ORDER_ON_THE_SAME_FORM -> form.stays() && form.hasAjax();
            case LOST_RESPONSE_AND_REDRAW, LOST_RESPONSE_AND_REDRAW_BY_ANOTHER_FORM -> form.hasAjax();
            case REJECTED_FORM, OUT_OF_STOCK -> form.hasInputs();
            case TWO_USERS, LOST_RESPONSE_AND_LOGIN, LOGIN_IN_ANOTHER_TAB, OLD_PAGE, RATE_LIMIT_FOR_TOKENS ->
                form.hasInputs() && !form.hasAjax();
            default -> true;
        };
    }

    /** Under an exempt key, the order is doubled. So each exemption must be needed. */
    List<String> expectedRows(Key key) {
        return exempt.contains(key) ? List.of(intended.getFirst(), intended.getFirst()) : intended;
    }
}
