// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.CookieParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.internal.replay.Resource;
import org.jboss.resteasy.reactive.RestHeader;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Which headers and cookies deployment warns of. */
class ComparisonCheckTest {
    static class Inner {
        @CookieParam("nested")
        String cookie;

        @BeanParam
        Outer cycle;
    }

    static class Outer {
        @BeanParam
        Inner inner;

        Outer(@HeaderParam("Constructor") String header) {}

        @HeaderParam("Setter")
        void setHeader(String header) {}
    }

    interface Contract {
        @POST
        void inherited(@HeaderParam("X-Contract") String header);
    }

    @RequestComparison(headers = {"X-Tenant", "X-Region"})
    static class Methods implements Contract {
        @POST
        public void plain(@HeaderParam("X-Account") String header, @CookieParam("org") String cookie) {}

        @POST
        @RequestComparison(
                headers = "x-account",
                ignoredHeaders = {"X-Trace", "X-Region"},
                ignoredCookies = "org")
        public void declared(
                @HeaderParam("X-Account") String account,
                @HeaderParam("X-Tenant") String tenant,
                @HeaderParam("X-Trace") String trace,
                @HeaderParam("Idempotency-Key") String key,
                @HeaderParam("Content-Type") String type,
                @CookieParam("org") String cookie) {}

        @POST
        public void bean(@BeanParam Outer outer) {}

        @POST
        public void vendor(@RestHeader String xAccount, @RestHeader("X-Own") String own) {}

        @GET
        public void reading(@HeaderParam("X-Account") String header) {}

        @POST
        @RequestComparison(cookies = "org", ignoredCookies = "org")
        public void contradicting() {}

        @Override
        public void inherited(String header) {}
    }

    static class Reading {
        private static final String ACCOUNT = "X-Account";

        @POST
        @RequestComparison(headers = "X-Compared", ignoredHeaders = "X-Ignored")
        public List<Object> undeclared(@Context HttpHeaders headers, @Context HttpServletRequest request) {
            Supplier<Object> later = () -> headers.getRequestHeader("X-Lambda");
            return List.of(
                    headers.getHeaderString(ACCOUNT),
                    headers.getRequestHeaders().getFirst("X-Map"),
                    headers.getCookies().get("org"),
                    request.getHeader("X-Servlet"),
                    later.get(),
                    helper(headers));
        }

        private static String helper(HttpHeaders headers) {
            return headers.getHeaderString("X-Helper");
        }

        @POST
        @RequestComparison(headers = "X-Compared", ignoredHeaders = "X-Ignored")
        public List<Object> declared(@Context HttpHeaders headers, Response ofAnotherServer) {
            return List.of(
                    headers.getHeaderString("x-compared"),
                    headers.getHeaderString("X-Ignored"),
                    headers.getHeaderString("Idempotency-Key"),
                    headers.getHeaderString(HttpHeaders.CONTENT_TYPE),
                    headers.getHeaderString(HttpHeaders.AUTHORIZATION),
                    ofAnotherServer.getHeaderString("Location"));
        }
    }

    @Test
    void headersThatTheCodeReadsByName_areChecked() {
        assertThat(warnings(Reading.class, "undeclared"))
                .containsExactlyInAnyOrder(
                        "175 header 'x-account'",
                        "175 header 'x-map'",
                        "175 cookie 'org'",
                        "175 header 'x-servlet'",
                        "175 header 'x-lambda'",
                        "175 header 'x-helper'");
        assertThat(warnings(Reading.class, "declared")).isEmpty();
    }

    static class Base {
        @HeaderParam("X-Field")
        String header;
    }

    static class WithField extends Base {
        @POST
        public void post() {}
    }

    private static Resource resource(Class<?> type, String name) {
        return Resource.of(
                Arrays.stream(type.getMethods())
                        .filter(method -> method.getName().equals(name))
                        .findFirst()
                        .orElseThrow(),
                type);
    }

    /** The number of each warning, and what it is about. */
    private static List<String> warnings(Class<?> type, String method) {
        List<String> warnings = new ArrayList<>();
        Resource resource = resource(type, method);
        new ComparisonCheck(
                        resource,
                        (message, text) ->
                                warnings.add(message.number() + text.replaceFirst(".*?( \\w+ '.*?').*", "$1")))
                .withRequestKey(ComparisonRules.of(resource), KeyHeader.NAME);
        return warnings;
    }

    @Test
    void undeclaredParameters_areWarnedOf() {
        assertThat(warnings(Methods.class, "plain")).containsExactly("175 header 'x-account'", "175 cookie 'org'");
        assertThat(warnings(Methods.class, "inherited")).containsExactly("175 header 'x-contract'");
    }

    @Test
    void beanParametersAndFields_areChecked() {
        assertThat(warnings(Methods.class, "bean"))
                .containsExactlyInAnyOrder("175 cookie 'nested'", "175 header 'constructor'", "175 header 'setter'");
        assertThat(warnings(WithField.class, "post")).containsExactly("175 header 'x-field'");
    }

    @Test
    void vendorAnnotations_areChecked() {
        assertThat(warnings(Methods.class, "vendor")).containsExactly("175 header 'x-account'", "175 header 'x-own'");
    }

    @Test
    void declaredParametersAndSafeMethods_areNotWarnedOf() {
        assertThat(warnings(Methods.class, "declared")).isEmpty();
        assertThat(warnings(Methods.class, "reading")).isEmpty();
    }

    @Test
    void annotationsAddUp_andTheClosestDecides() {
        assertThat(ComparisonRules.of(resource(Methods.class, "declared")).compared())
                .containsExactly(HeaderOrCookie.header("X-Account"), HeaderOrCookie.header("X-Tenant"));
    }

    @Test
    void contradiction_isWarnedOfAndCompared() {
        assertThat(warnings(Methods.class, "contradicting")).containsExactly("179 cookie 'org'");
        assertThat(ComparisonRules.of(resource(Methods.class, "contradicting")).compared())
                .contains(HeaderOrCookie.cookie("org"));
    }

    @Test
    void annotationWithoutARequestKey_isWarnedOf() {
        List<String> ids = new ArrayList<>();
        new ComparisonCheck(resource(Methods.class, "plain"), (message, text) -> ids.add("plain")).warnIfAnnotated();
        new ComparisonCheck(resource(Methods.class, "declared"), (message, text) -> ids.add(message.number()))
                .warnIfAnnotated();

        assertThat(ids).containsExactly("179");
    }
}
