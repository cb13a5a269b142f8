// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Readers;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Forms on a servlet container, which gives a form's fields either as parameters or as a body. One of the two runtimes of
 * these tests has one.
 */
@EnabledIf(value = "hasServlets", disabledReason = "Grizzly has no servlets")
class ServletFormTest {
    private static RunningServer server;

    static boolean hasServlets() {
        return !RunningServer.isOnJersey();
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.of(Forms.class, Early.class, TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Reads parameters before JAX-RS does, as a servlet filter for another encoding does. */
    @PreMatching
    public static class Early implements ContainerRequestFilter {
        @Context
        HttpServletRequest servlet;

        @Override
        public void filter(ContainerRequestContext request) throws IOException {
            if (request.getHeaderString("X-Early") != null) {
                servlet.setCharacterEncoding("UTF-8");
                servlet.getParameter("name");
            }
        }
    }

    /** Resources that get at their form in all ways. */
    @Path("forms")
    @ApplicationScoped
    @Consumes("application/x-www-form-urlencoded")
    @Produces("text/plain")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE)
    public static class Forms {
        @POST
        @Path("servlet")
        public String servlet(@Context HttpServletRequest request) {
            return request.getParameter("name") + " " + List.of(request.getParameterValues("amount"));
        }

        @POST
        @Path("fields")
        public String fields(@FormParam("name") String name, @FormParam("amount") List<String> amounts) {
            return name + " " + amounts;
        }

        @POST
        @Path("body")
        public String body(String body) {
            return body;
        }

        @POST
        @Path("parts")
        @Consumes("multipart/form-data")
        public String parts(@Context HttpServletRequest request) throws IOException, ServletException {
            return request.getParameter("note") + " "
                    + Readers.checksum(request.getPart("scan").getInputStream());
        }
    }

    private static HttpResponse<byte[]> sent(String path, String key, boolean isEarly, String body) throws Exception {
        HttpRequest.Builder request =
                server.request(path).header(TestLogin.HEADER, "ann").header("Idempotency-Key", key);
        return server.send(AbstractHttpTest.post(
                isEarly ? request.header("X-Early", "1") : request, "application/x-www-form-urlencoded", body));
    }

    @ParameterizedTest
    @CsvSource({
        "forms/servlet,     false, Ann \u00e9 [1; 2]",
        "forms/servlet,     true,  Ann \u00e9 [1; 2]",
        "forms/servlet?q=1, false, Ann \u00e9 [1; 2]",
        "forms/fields,      false, Ann \u00e9 [1; 2]",
        "forms/fields,      true,  Ann \u00e9 [1; 2]",
        "forms/body,        false, name=Ann+%c3%a9&amount=1&amount=2"
    })
    void form_isFoundWhereItWouldBe_andCompared(String path, boolean isEarly, String seen) throws Exception {
        String form = "name=Ann+%c3%a9&amount=1&amount=2";
        String key = path + isEarly;
        HttpResponse<byte[]> first = sent(path, key, isEarly, form);

        assertThat(AbstractHttpTest.text(first)).isEqualTo(seen.replace(';', ','));
        assertThat(AbstractHttpTest.isReplay(first)).isFalse();
        assertThat(AbstractHttpTest.isReplay(sent(path, key, isEarly, "amount=1&amount=2&name=Ann%20%C3%A9")))
                .isTrue();
        assertThat(sent(path, key, isEarly, "name=Ann+%c3%a9&amount=1&amount=3").statusCode())
                .isEqualTo(422);
    }

    private static HttpResponse<byte[]> parts(String note, String boundary) throws Exception {
        String body = new String(Readers.multipart(), StandardCharsets.ISO_8859_1);
        return server.send(AbstractHttpTest.post(
                server.request("forms/parts").header(TestLogin.HEADER, "ann").header("Idempotency-Key", "parts"),
                "multipart/form-data;boundary=" + boundary,
                body.replace("hello", note).replace("--border", "--" + boundary)));
    }

    @Test
    void parts_areFoundWhereTheyWouldBe_andCompared() throws Exception {
        HttpResponse<byte[]> first = parts("hello", "border");

        assertThat(AbstractHttpTest.text(first)).startsWith("hello 120000 ");
        assertThat(AbstractHttpTest.isReplay(first)).isFalse();
        assertThat(AbstractHttpTest.isReplay(parts("hello", "line"))).isTrue();
        assertThat(parts("changed", "border").statusCode()).isEqualTo(422);
    }
}
