// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.annotation.Annotation;
import java.util.Optional;

/**
 * Reads the runtime-specific annotations that inject a header or cookie. If such an annotation gives no name, the name
 * of the annotated parameter, field or setter is used.
 */
@Workaround(
        product = "Quarkus REST, and RESTEasy",
        versions = "3.33, and 6.2",
        test = "ComparisonCheckTest#vendorAnnotations_areChecked")
public final class VendorParameters {
    private VendorParameters() {}

    /**
     * Returns the name of the header that an annotation injects, if any. Quarkus derives a missing name from the Java
     * name, so a parameter {@code xAccount} gets the header {@code X-Account}.
     */
    public static Optional<String> header(Annotation annotation, String javaName) {
        return switch (annotation.annotationType().getName()) {
            case "org.jboss.resteasy.reactive.RestHeader" ->
                Optional.of(name(annotation, javaName.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")));
            case "org.jboss.resteasy.annotations.jaxrs.HeaderParam" -> Optional.of(name(annotation, javaName));
            default -> Optional.empty();
        };
    }

    /** Returns the name of the cookie that an annotation injects, if any. */
    public static Optional<String> cookie(Annotation annotation, String javaName) {
        return switch (annotation.annotationType().getName()) {
            case "org.jboss.resteasy.reactive.RestCookie", "org.jboss.resteasy.annotations.jaxrs.CookieParam" ->
                Optional.of(name(annotation, javaName));
            default -> Optional.empty();
        };
    }

    private static String name(Annotation annotation, String byDefault) {
        try {
            String name =
                    (String) annotation.annotationType().getMethod("value").invoke(annotation);
            return name.isEmpty() ? byDefault : name;
        } catch (ReflectiveOperationException withoutValue) {
            return byDefault;
        }
    }
}
