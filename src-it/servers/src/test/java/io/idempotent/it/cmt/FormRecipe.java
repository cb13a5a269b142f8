// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt;

import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.idempotent.it.browser.WithBrowser;
import io.idempotent.testing.Page;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Double-clicks each form of the shop example in a browser, on an order that takes five seconds. */
abstract class FormRecipe extends WithBrowser {
    private static final String SHOP = "docs/examples/shop/src/main/";
    private static final String FORM = "document.readyState === 'complete' && document.querySelector('form')";
    private static final String CLICK = "document.querySelector('[type=submit]').click()";

    private static final String SLOW_LEDGER = """
            package shop;

            @jakarta.enterprise.inject.Specializes
            @jakarta.enterprise.context.ApplicationScoped
            public class SlowLedger extends Ledger {
                @Override
                public void add(String order, java.math.BigDecimal amount) {
                    if (order.startsWith("twice") && rows(order) == 0) {
                        try { Thread.sleep(5000); } catch (InterruptedException stopped) { throw new IllegalStateException(stopped); }
                    }
                    super.add(order, amount);
                }
            }
            """;

    private static final String CUSTOMER = """
            package shop;

            @jakarta.enterprise.context.ApplicationScoped
            public class Customer implements io.idempotent.spi.PrincipalResolver {
                public java.util.Optional<String> principal() { return java.util.Optional.of("ann"); }
            }
            """;

    abstract URI application();

    static Page[] classes() throws IOException {
        return new Page[] {
            Page.of("guide/first-method.md", "Ledger", "LedgerResource"),
            Page.ofSources(
                    SHOP + "java/shop", "Orders", "Checkout", "OrderServlet", "QuickOrderServlet", "OrderResource"),
            Page.ofJava(SLOW_LEDGER),
            Page.ofJava(CUSTOMER)
        };
    }

    /** By their names in the WAR. */
    static Map<String, String> files() throws IOException {
        Map<String, String> files = new HashMap<>();
        for (String name : List.of("order.html", "checkout.xhtml", "placed.xhtml", "WEB-INF/faces-config.xml")) {
            files.put(name, Page.source(SHOP + "webapp/" + name));
        }
        return files;
    }

    @Test
    void facesForm_placesOneOrder() {
        String article = resubmitted("checkout.xhtml");

        // The form that reports the changed values has a new id.
        browser.value(CLICK);
        confirmation();
        assertThat(orders(article)).isEqualTo("2");

        String corrected = UUID.randomUUID().toString();
        browser.open(application().resolve("checkout.xhtml"), FORM);
        String id = formId();
        fill(corrected, "no number");
        browser.value(CLICK);
        browser.await(FORM + " && document.querySelector('li')");
        assertThat(formId()).isEqualTo(id);
        fill(corrected, "5");
        browser.value(CLICK);
        confirmation();
        assertThat(orders(corrected)).isEqualTo("1");
    }

    @Test
    void servletForm_placesOneOrder() {
        String article = resubmitted("order");

        browser.open(application().resolve("order"), FORM);
        fill(article, "5");
        browser.value(CLICK);
        confirmation();
        assertThat(orders(article)).isEqualTo("2");
    }

    @Test
    void formWithoutAnId_placesOneOrder() {
        assertDoubleClickOrdersOnce("quick-order", "twice-" + UUID.randomUUID());
    }

    @Test
    void formWithAToken_placesOneOrder() {
        String number = "twice-" + UUID.randomUUID();
        browser.open(application().resolve("order.html"), FORM);
        browser.value("form.number.value = '" + number + "'");

        browser.value("form.querySelector('button').click(); form.querySelector('button').click()");

        browser.await("performance.getEntriesByName(new URL('api/orders', location).href).length === 2");
        browser.await("document.querySelector('output').value === 'Ordered: " + number + "'");
        assertThat(orders(number)).isEqualTo("1");
    }

    private void assertDoubleClickOrdersOnce(String form, String article) {
        browser.open(application().resolve(form), FORM);
        fill(article, "5");

        // In the page, since the browser takes no command while it waits for a response.
        browser.value("""
                void (async () => {
                  %s;
                  while (await (await fetch("order?clicks=%s")).text() !== "1");
                  %s;
                })()""".formatted(CLICK, article, CLICK));
        confirmation();
        assertThat(fetched("order?clicks=" + article)).as("missing clicks").isEqualTo("0");
        assertThat(orders(article)).isEqualTo("1");
    }

    /** Double-clicks, goes back and submits, goes back and submits another amount. Returns the article. */
    private String resubmitted(String form) {
        String article = "twice-" + UUID.randomUUID();
        assertDoubleClickOrdersOnce(form, article);
        String confirmation = confirmation();

        backAndSubmit(article, "5");
        assertThat(confirmation()).isEqualTo(confirmation);

        backAndSubmit(article, "6");
        browser.await("document.readyState === 'complete' && document.body.innerText.includes('already submitted')");
        assertThat(orders(article)).isEqualTo("1");
        return article;
    }

    private void backAndSubmit(String article, String amount) {
        browser.value("history.back()");
        browser.await(FORM);
        fill(article, amount);
        browser.value(CLICK);
    }

    private void fill(String article, String amount) {
        browser.value("document.querySelector('[name$=article]').value = '" + article + "'");
        browser.value("document.querySelector('[name$=amount]').value = '" + amount + "'");
    }

    private String formId() {
        return browser.text("document.querySelector('[name$=formId]').value");
    }

    private String confirmation() {
        browser.await("document.readyState === 'complete' && /Ordered: \\S{36}/.test(document.body.innerText)");
        return browser.text("document.body.innerText");
    }

    private String orders(String article) {
        return fetched("api/ledger/" + article);
    }

    private String fetched(String path) {
        return browser.text("fetch('" + path + "').then(response => response.text())")
                .strip();
    }
}
