// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import org.eclipse.microprofile.config.ConfigProvider;

/** Workarounds for Quarkus. They can be called on every runtime. */
public final class Quarkus {
    /** A property of the request: its writer has sent something past the stream that was copied. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static final String BYPASSED = "io.idempotent.jaxrs.bypassed";

    private static final String REST_RESPONSE = "org.jboss.resteasy.reactive.RestResponse";

    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^${}:]+)(?::([^${}]*))?}");

    private Quarkus() {}

    /** Returns the roles that a value of {@code @RolesAllowed} stands for. Quarkus expands settings in it. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "QuarkusIT#sameResponsesWithJackson")
    public static Stream<String> roles(String allowed) {
        Matcher innermost = EXPRESSION.matcher(allowed);
        if (!innermost.find()) {
            return Stream.of(allowed);
        }
        String expanded = innermost.replaceAll(found -> Matcher.quoteReplacement(ConfigProvider.getConfig()
                .getOptionalValue(found.group(1), String.class)
                .orElse(Objects.requireNonNullElse(found.group(2), ""))));
        return EXPRESSION.matcher(expanded).find()
                ? roles(expanded)
                : Stream.of(expanded.split("(?<!\\\\),"))
                        .map(role -> role.replace("\\,", ",").strip());
    }

    /** The encoded path, relative to the application. Quarkus does not support {@code UriInfo.getPath(false)}. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#replay")
    public static String encodedPath(UriInfo uri) {
        String base = uri.getBaseUri().getRawPath();
        String whole = uri.getRequestUri().getRawPath();
        return whole.startsWith(base) ? whole.substring(base.length()) : whole;
    }

    /** Whether a declared type is {@code RestResponse}. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static boolean isRestResponse(Type declared) {
        return raw(declared).getTypeName().equals(REST_RESPONSE);
    }

    private static Type raw(Type type) {
        return type instanceof ParameterizedType generic ? generic.getRawType() : type;
    }

    /** A response as a {@code RestResponse}, if that is declared. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static Object declaredResponse(Response response, Type declared) {
        return isRestResponse(declared) ? QuarkusResponse.restResponse(response) : response;
    }

    /** Whether one of its own annotations lets only authenticated callers in. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static boolean requiresAuthentication(Annotation annotation) {
        return annotation
                .annotationType()
                .getName()
                .matches("io\\.quarkus\\.security\\.(Authenticated|PermissionsAllowed.*)");
    }

    /** Lets the runtime's own writer send bytes. Quarkus sends nothing that an interceptor writes to the stream itself. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#ownFilters")
    public static void replaceEntity(WriterInterceptorContext context, byte[] body) {
        context.setEntity(body);
        context.setType(byte[].class);
        context.setGenericType(byte[].class);
    }

    /** A {@code RestResponse} as a {@code Response}, so that its status counts. Anything else stays as it is. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "QuarkusIT#restResponse")
    public static Object standardResponse(Object result) {
        for (Class<?> type = result.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(REST_RESPONSE)) {
                return QuarkusResponse.standard(result);
            }
        }
        return result;
    }

    /** Whether it is Mutiny's asynchronous type. */
    @Workaround(
            product = "Quarkus REST",
            versions = "3.33",
            test = "LostKeyTest#asynchronousRetryWithoutItsKey_isNotSent")
    public static boolean isUni(Class<?> type) {
        return type.getName().equals("io.smallrye.mutiny.Uni");
    }
}
