// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

/** The forms of the shop example, and the variants that {@link FacesPages} makes of them. */
enum Form {
    TOKEN_PAGE("order.html", Key.TOKEN),
    SERVLET_WITH_ID("order", Key.ID),
    FACES_WITH_ID("checkout.xhtml", Key.ID),
    AJAX("ajax.xhtml", Key.ID_WITH_AJAX),
    AJAX_THAT_STAYS("ajax-stays.xhtml", Key.ID_WITH_AJAX),
    PRIMEFACES("prime.xhtml", Key.ID_WITH_AJAX),
    PRIMEFACES_THAT_STAYS("prime-stays.xhtml", Key.ID_WITH_AJAX),
    BUTTON_IN_EACH_ROW("row-buttons.xhtml", Key.ID_WITH_AJAX),
    FORM_IN_EACH_ROW("row-forms.xhtml", Key.ID_WITH_AJAX),
    BASKET("basket.xhtml", Key.BASKET),
    BASKET_WITH_PRIMEFACES("prime-basket.xhtml", Key.BASKET);

    /** The columns of the table in {@code form.md}. */
    enum Key {
        BASKET,
        TOKEN,
        ID,
        ID_WITH_AJAX
    }

    final String path;
    final Key key;

    Form(String path, Key key) {
        this.path = path;
        this.key = key;
    }

    boolean hasScript() {
        return key == Key.TOKEN;
    }

    boolean hasAjax() {
        return key == Key.ID_WITH_AJAX || this == BASKET_WITH_PRIMEFACES;
    }

    /** Returns whether the browser leaves the page to submit the form, so that a reload submits it again. */
    boolean navigates() {
        return !hasScript() && !hasAjax();
    }

    /** Returns whether the page shows an empty form after an order, instead of a redirect. */
    boolean stays() {
        return hasScript() || this == AJAX_THAT_STAYS || this == PRIMEFACES_THAT_STAYS || this == FORM_IN_EACH_ROW;
    }

    boolean hasRows() {
        return this == BUTTON_IN_EACH_ROW || this == FORM_IN_EACH_ROW;
    }

    boolean hasInputs() {
        return key != Key.BASKET && this != BUTTON_IN_EACH_ROW;
    }

    /** Returns whether an unconfirmed or old form would send another article under the same key. */
    boolean hasOneKeyForAllArticles() {
        return key != Key.BASKET && !hasRows();
    }

    boolean isFaces() {
        return path.endsWith(".xhtml");
    }
}
