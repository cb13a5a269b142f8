// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ContextResolver;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.WriterInterceptor;

/** What JAX-RS has no API for, and each runtime knows in its own way. */
@Workaround(product = "Jersey, RESTEasy, Quarkus REST", versions = "3.1, 6.2, 3.33", test = "ServerSuite#sameResponses")
public final class Runtimes {
    private static final Pattern OWN_CLASSES =
            Pattern.compile("(java|jakarta|org\\.glassfish|org\\.jboss\\.(resteasy|weld|as\\.jaxrs)|org\\.wildfly"
                    + "|org\\.apache\\.(cxf|johnzon)|org\\.eclipse\\.(microprofile|persistence|parsson|krazo)|com\\.fasterxml|com\\.ibm\\.ws|fish\\.payara"
                    + "|tools\\.jackson|io\\.(quarkus|smallrye|helidon|openliberty|opentelemetry))\\..*");

    private Runtimes() {}

    /** The application's part of a provider: its class and superclasses, without those of a runtime and generated ones. */
    public static Stream<Class<?>> applicationClasses(Class<?> provider) {
        return Stream.<Class<?>>iterate(provider, Objects::nonNull, Class::getSuperclass)
                .filter(type -> type.isHidden() || !GeneratedClasses.isGenerated(type))
                .filter(type -> !OWN_CLASSES.matcher(type.getName()).matches());
    }

    /** The response filters and writer interceptors that a request may pass, and the features that may have added more. */
    public static Stream<Class<?>> layers(ContainerRequestContext request, Configuration configuration) {
        return DirectWriters.of(request)
                .map(DirectWriters::layers)
                .orElseGet(() -> registered(request, configuration)
                        .filter(isAny(ContainerResponseFilter.class, WriterInterceptor.class, DynamicFeature.class)));
    }

    /** The writers, and the resolvers that configure them. On Quarkus they are beans. */
    public static Stream<Class<?>> writers(ContainerRequestContext request, Configuration configuration) {
        Stream<Class<?>> all = DirectWriters.areUsedBy(request)
                ? CDI.current().getBeanContainer().getBeans(Object.class, Any.Literal.INSTANCE).stream()
                        .map(Bean::getBeanClass)
                : registered(request, configuration);
        return all.filter(isAny(MessageBodyWriter.class, ContextResolver.class));
    }

    /** On Jersey a method's configuration lacks the global providers, and the request has them. */
    private static Stream<Class<?>> registered(ContainerRequestContext request, Configuration ofMethod) {
        return Stream.concat(
                        Stream.of(ofMethod),
                        read(request, List.of("getConfiguration")).map(Configuration.class::cast).stream())
                .flatMap(known -> Stream.concat(
                        known.getClasses().stream(),
                        known.getInstances().stream().map(Object::getClass)));
    }

    private static Predicate<Class<?>> isAny(Class<?>... contracts) {
        return type -> Stream.of(contracts).anyMatch(contract -> contract.isAssignableFrom(type));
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

    private static Optional<Object> read(Object target, List<String> getters) {
        return Stream.of(target.getClass().getMethods())
                .filter(method -> getters.contains(method.getName()) && method.getParameterCount() == 0)
                .findFirst()
                .map(getter -> Reflection.invoke(getter, target));
    }
}
