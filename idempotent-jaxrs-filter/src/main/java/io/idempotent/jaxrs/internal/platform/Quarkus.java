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
    /**
     * The name of the request property that is set if a writer has sent the body without using the library's stream.
     * The library then has no copy of the body to store.
     */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static final String BYPASSED = "io.idempotent.jaxrs.bypassed";

    private static final String REST_RESPONSE = "org.jboss.resteasy.reactive.RestResponse";

    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^${}:]+)(?::([^${}]*))?}");

    private static final Pattern UNESCAPED_COMMA = Pattern.compile("(?<!\\\\),");

    private Quarkus() {}

    /**
     * Returns the roles that a value of {@code @RolesAllowed} stands for. Quarkus expands configuration properties in
     * it.
     */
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
                : Stream.of(UNESCAPED_COMMA.split(expanded))
                        .map(role -> role.replace("\\,", ",").strip());
    }

    /**
     * Returns the request's encoded path, relative to the application. Quarkus does not support
     * {@code UriInfo.getPath(false)}.
     */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#replay")
    public static String encodedPath(UriInfo uri) {
        String base = uri.getBaseUri().getRawPath();
        String whole = uri.getRequestUri().getRawPath();
        return whole.startsWith(base) ? whole.substring(base.length()) : whole;
    }

    /** Returns whether a declared type is Quarkus's {@code RestResponse}. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static boolean isRestResponse(Type declared) {
        return raw(declared).getTypeName().equals(REST_RESPONSE);
    }

    private static Type raw(Type type) {
        return type instanceof ParameterizedType generic ? generic.getRawType() : type;
    }

    /**
     * Converts a response to a {@code RestResponse} if that is the declared type, and otherwise returns it unchanged.
     */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static Object declaredResponse(Response response, Type declared) {
        return isRestResponse(declared) ? QuarkusResponse.restResponse(response) : response;
    }

    /** Returns whether an annotation is one of Quarkus's security annotations that admit only authenticated callers. */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
    public static boolean requiresAuthentication(Annotation annotation) {
        String name = annotation.annotationType().getName();
        return name.equals("io.quarkus.security.Authenticated")
                || name.startsWith("io.quarkus.security.PermissionsAllowed");
    }

    /**
     * Makes a writer interceptor's response have the given body, by replacing the entity with a byte array that the
     * runtime's own writer then sends. The interceptor cannot simply write the bytes to the output stream, because
     * Quarkus would not send them.
     */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#ownFilters")
    public static void replaceEntity(WriterInterceptorContext context, byte[] body) {
        context.setEntity(body);
        context.setType(byte[].class);
        context.setGenericType(byte[].class);
    }

    /**
     * Converts a {@code RestResponse} to a {@code Response}, so that the library can read its status. Any other result
     * is returned unchanged.
     */
    @Workaround(product = "Quarkus REST", versions = "3.33", test = "QuarkusIT#restResponse")
    public static Object standardResponse(Object result) {
        for (Class<?> type = result.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(REST_RESPONSE)) {
                return QuarkusResponse.standard(result);
            }
        }
        return result;
    }

    /** Returns whether a class is Mutiny's asynchronous type {@code Uni}. */
    @Workaround(
            product = "Quarkus REST",
            versions = "3.33",
            test = "LostKeyTest#asynchronousRetryWithoutItsKey_isNotSent")
    public static boolean isUni(Class<?> type) {
        return type.getName().equals("io.smallrye.mutiny.Uni");
    }
}
