// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.nio.file.Files;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

import static org.assertj.core.api.Assertions.assertThat;

/** Edits the shop's pages as {@code form.md} describes for Ajax and PrimeFaces, and adds buttons that only redraw. */
final class FacesPages {
    static final String WITHOUT_UPDATE = "prime-without-update.xhtml";
    static final String WIZARD = "wizard.xhtml";
    static final String BEFORE_ROWS = "before-rows.xhtml";

    private static final String ROOT = """
            <ui:composition template="/WEB-INF/layout.xhtml" xmlns="http://www.w3.org/1999/xhtml"
                xmlns:h="jakarta.faces.html" xmlns:f="jakarta.faces.core" xmlns:pt="jakarta.faces.passthrough"
                xmlns:ui="jakarta.faces.facelets" xmlns:p="primefaces">""";
    private static final String FORMS = "(?s)(<ui:repeat[^>]*>)?<h:form.*</h:form>(</ui:repeat>)?";
    private static final String SUBMIT = "(?s)<h:commandButton (id=\"submit\"[^>/]*)(/>|>.*?</h:commandButton>)";
    private static final String AJAX_SUBMIT =
            "<h:commandButton $1><f:ajax execute='@form' render='@form'/></h:commandButton>";
    /** Older versions of PrimeFaces do not disable the button during its request. */
    private static final String PRIME_SUBMIT =
            "<p:commandButton $1 process='@form' update='%s' disableOnAjax='false'/>";

    /** Neither button posts the hidden field, because Mojarra 4.1 posts only the fields that a request executes. */
    private static final String AJAX_REDRAW = "<h:commandButton id='redraw'><f:ajax render='@form'/></h:commandButton>";

    private static final String PRIME_REDRAW =
            "<p:commandButton id='redraw' process='@this' partialSubmit='true' update='@form'/>";
    private static final String OTHER_FORM =
            "<h:form><h:commandButton id='other'><f:ajax render=':page'/></h:commandButton></h:form>";

    private FacesPages() {}

    static void addTo(WebArchive war) throws IOException {
        String checkout = read("checkout.xhtml");
        String staying = read("ajax-order.xhtml");
        String rows =
                replace(staying, "(?s)<h:form.*</h:form>", "<ui:repeat value='#{[1, 2, 3]}' var='row'>$0</ui:repeat>");

        add(war, Form.AJAX.path, replace(checkout, SUBMIT, AJAX_SUBMIT));
        add(war, Form.AJAX_THAT_STAYS.path, staying);
        add(war, Form.PRIMEFACES.path, usePrimeFaces(checkout, "@form"));
        add(war, Form.PRIMEFACES_THAT_STAYS.path, usePrimeFaces(staying, "@form :confirmation"));
        add(war, Form.BUTTON_IN_EACH_ROW.path, read("articles.xhtml"));
        add(war, Form.FORM_IN_EACH_ROW.path, rows);
        add(war, Form.BASKET_WITH_PRIMEFACES.path, usePrimeFaces(read("basket.xhtml"), "@form"));
        add(war, WITHOUT_UPDATE, usePrimeFaces(staying, ":confirmation"));
        add(war, BEFORE_ROWS, replace(checkout, "#\\{checkout.submit}", Form.FORM_IN_EACH_ROW.path));
        add(war, WIZARD, replace(replace(checkout, "#\\{checkout.submit}", "checkout"), "id=\"order\"", "id='step'"));
    }

    private static String usePrimeFaces(String page, String update) {
        return replace(page, SUBMIT, PRIME_SUBMIT.formatted(update));
    }

    private static void add(WebArchive war, String path, String source) {
        String redraw = source.contains("<p:") ? PRIME_REDRAW : AJAX_REDRAW;
        String page = replace(source, "(?s)(.*)</h:form>", "$1" + redraw + "</h:form>");
        page = replace(page, "<ui:composition[^>]*>", ROOT);
        page = replace(page, FORMS, "<h:panelGroup id='page' layout='block'>$0</h:panelGroup>" + OTHER_FORM);
        war.addAsWebResource(new StringAsset(page.replaceFirst("\\w+\\.xhtml\\?submit", path + "?submit")), path);
    }

    private static String replace(String page, String pattern, String replacement) {
        assertThat(page).containsPattern(pattern);
        return page.replaceFirst(pattern, replacement);
    }

    private static String read(String page) throws IOException {
        return Files.readString(RunningShop.SOURCES.resolve("webapp").resolve(page));
    }
}
