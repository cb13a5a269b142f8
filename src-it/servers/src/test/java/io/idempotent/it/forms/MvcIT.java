// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests forms with Jakarta MVC, which Payara includes. */
@Tag("slow")
class MvcIT {
    @AutoClose
    private static ServerUnderTest server;

    private static Http http;

    @BeforeAll
    static void start() {
        server = KeptServer.payara();
        String datasource = server.provide(Pool.of(TestDatabase.POSTGRESQL, false, true));
        WebArchive war = TestArchives.war(
                        Libraries.own(), "idempotent.datasource=" + datasource, "idempotent.http.allow-anonymous=true")
                .addClass(MvcShop.class)
                .addAsWebInfResource(new StringAsset("${idempotentForm.hiddenField}"), "views/form.jsp")
                .addAsWebInfResource(new StringAsset("${gate.pass()}"), "views/slow.jsp")
                .addAsWebInfResource(new StringAsset("Placed"), "views/placed.jsp");
        Deployment shop = Deployment.of("mvc", war, "api/form");
        server.start(Map.of(), List.of(shop));
        http = new Http(server.address(shop));
    }

    @Test
    void controllerThatCallsABean_confirmsEachSubmission_andOrdersOnceForEachForm() {
        String id = http.get("form");
        CompletableFuture<String> otherClick = CompletableFuture.supplyAsync(() -> submit("form", id));

        assertThat(List.of(submit("form", id), otherClick.join(), submit("form", id)))
                .containsOnly("303 placed?order=1");
        assertThat(submit("form", http.get("form"))).isEqualTo("303 placed?order=2");
        assertThat(findWarnings()).noneMatch(warning -> warning.contains("Order"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            class,  redirect,    303 placed, 303 placed, 1
            class,  defaultView, 200 Placed, 204,        1
            method, view,        200 Placed, 200 Placed, 1
            class,  seeOther,    303 placed, 303 placed, 0
            class,  lock,        200 Placed, 200 Placed, 0
            method, text,        200 Placed, 200 Placed, 0
            """)
    void deploymentWarns_ifADuplicateCanGetAnotherPage(
            String resource, String method, String first, String duplicate, int warnings) {
        String path = resource + "/" + method;

        assertThat(submit(path, "one")).isEqualTo(first);
        assertThat(submit(path, "one")).isEqualTo(duplicate);
        assertThat(findWarnings())
                .filteredOn(warning -> warning.contains("#" + method))
                .hasSize(warnings);
    }

    @Test
    void deploymentWarnsOfAHeaderKey_becauseADuplicateDuringTheRenderingGetsTheViewsName() {
        CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> submit("class/headerKey", "one"));
        http.awaitGate("view");
        String duplicate = submit("class/headerKey", "one");
        http.openGate("view");

        assertThat(first.join()).isEqualTo("200 Placed");
        assertThat(duplicate).isEqualTo("200 slow.jsp");
        assertThat(findWarnings()).anyMatch(warning -> warning.contains("#headerKey"));
    }

    /** Returns the status, followed by the target of a redirect or by the page. */
    private static String submit(String path, String id) {
        HttpResponse<byte[]> response = http.form(path, id, "formId=" + id, Duration.ZERO);
        String target = response.headers().firstValue("Location").orElse("").replaceFirst(".*/", "");
        return (response.statusCode() + " " + target + Http.text(response)).strip();
    }

    private static List<String> findWarnings() {
        return server.log()
                .lines()
                .filter(line -> line.contains("IDEMPOTENT-880"))
                .toList();
    }
}
