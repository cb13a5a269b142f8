// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response;

/** What JAX-RS has no API for, and each runtime knows in its own way. */
@Workaround(product = "Jersey, RESTEasy, Quarkus REST", versions = "3.1, 6.2, 3.33", test = "ServerSuite#sameResponses")
public final class Runtimes {
    private static final Pattern OWN_CLASSES =
            Pattern.compile("(java|jakarta|org\\.glassfish|org\\.jboss\\.(resteasy|weld|as\\.jaxrs)|org\\.wildfly"
                    + "|org\\.apache\\.(cxf|johnzon)|org\\.eclipse\\.(microprofile|persistence|parsson|krazo)|com\\.fasterxml|com\\.ibm\\.ws|fish\\.payara"
                    + "|tools\\.jackson|io\\.(quarkus|smallrye|helidon|openliberty|opentelemetry))\\..*");

    private static final Pattern LIBRARIES =
            Pattern.compile("(javax|sun|kotlin|tools\\.jackson|io\\.(vertx|netty|micrometer)|com\\.ibm\\.websphere"
                    + "|org\\.(slf4j|hibernate|jboss\\.logging|eclipse\\.yasson|apache\\.(logging|openejb|tomee)))\\..*"
                    + "|io\\.idempotent\\.(\\w+|jaxrs\\.IdempotencyExceptionMapper)");

    private Runtimes() {}

    /** The application's part of a provider: its class and superclasses, without those of a runtime and generated ones. */
    public static Stream<Class<?>> applicationClasses(Class<?> provider) {
        return Stream.<Class<?>>iterate(provider, Objects::nonNull, Class::getSuperclass)
                .filter(type -> type.isHidden() || !GeneratedClasses.isGenerated(type))
                .filter(type -> !OWN_CLASSES.matcher(type.getName()).matches());
    }

    /** Whether a class belongs to the JDK, the server, this library or a common one, so that its code is not read. */
    public static boolean isOfPlatform(String name) {
        return OWN_CLASSES.matcher(name).matches() || LIBRARIES.matcher(name).matches();
    }

    /** Whether a JPA provider or a coverage tool has added a member to a class. */
    public static boolean isWoven(String member) {
        return member.startsWith("$$_hibernate") || member.startsWith("_persistence_") || member.startsWith("$jacoco");
    }

    /** Whether a response was built with annotations for its writer, such as a view. */
    public static boolean hasEntityAnnotations(Response response) {
        return property(response, "getEntityAnnotations", "getAnnotations")
                .filter(all -> ((Annotation[]) all).length > 0)
                .isPresent();
    }

    /** The type of a {@code GenericEntity} that the response's builder has unwrapped. */
    public static Optional<Type> entityType(Response response) {
        return property(response, "getEntityType", "getGenericType").map(Type.class::cast);
    }

    /** Jersey has them in a context. */
    private static Optional<Object> property(Response response, String... getters) {
        return read(read(response, List.of("getContext")).orElse(response), List.of(getters));
    }

    static Optional<Object> read(Object target, List<String> getters) {
        return Stream.of(target.getClass().getMethods())
                .filter(method -> getters.contains(method.getName()) && method.getParameterCount() == 0)
                .findFirst()
                .map(getter -> Reflection.invoke(getter, target));
    }
}
