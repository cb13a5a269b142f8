// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.literal.InjectLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Qualifier;

/**
 * Resolves the injection points that a server would satisfy, such as a {@code JMSContext}, a REST client or an EJB,
 * only when their bean is created. Weld would otherwise reject the application for a bean that the test never uses.
 */
class DeferredInjection implements Extension {
    private static final Pattern OF_SERVER = Pattern.compile(
            "jakarta\\.(?!inject|decorator|enterprise\\.(?!concurrent)).*|org\\.eclipse\\.microprofile\\.(?!config).*"
                    + "|io\\.opentelemetry\\..*|java\\.security\\.Principal");

    private final ServerResources resources;
    private final Predicate<Class<?>> isEjb;
    private final KitOptions options;
    private final Map<Annotated, InjectionPoint> originals = new ConcurrentHashMap<>();

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Deferred {}

    DeferredInjection(ServerResources resources, Predicate<Class<?>> isEjb, KitOptions options) {
        this.resources = resources;
        this.isEjb = isEjb;
        this.options = options;
    }

    /** Weld SE would leave these fields null. If session beans run, {@link EjbReferences} fills them instead. */
    void injectEjbFields(@Observes ProcessAnnotatedType<?> found) {
        if (!options.runsEjbs()
                && found.getAnnotatedType().getFields().stream().anyMatch(DeferredInjection::isEjbReference)) {
            found.configureAnnotatedType()
                    .filterFields(DeferredInjection::isEjbReference)
                    .forEach(field -> field.add(InjectLiteral.INSTANCE));
        }
    }

    static boolean isEjbReference(Annotated field) {
        return !field.isAnnotationPresent(Produces.class)
                && names(field.getAnnotations()).anyMatch("jakarta.ejb.EJB"::equals);
    }

    void defer(@Observes ProcessInjectionPoint<?, ?> found) {
        InjectionPoint point = found.getInjectionPoint();
        if (!point.isDelegate() && isOfServer(point)) {
            originals.put(point.getAnnotated(), point);
            found.configureInjectionPoint().type(Object.class).qualifiers(new AnnotationLiteral<Deferred>() {});
        }
    }

    private boolean isOfServer(InjectionPoint point) {
        Class<?> type = ServerResources.rawType(point);
        return Stream.concat(Stream.of(type.getName()), names(point.getQualifiers()))
                        .anyMatch(OF_SERVER.asMatchPredicate())
                || isEjbReference(point.getAnnotated())
                || isEjb.test(type);
    }

    private static Stream<String> names(Set<Annotation> annotations) {
        return annotations.stream().map(each -> each.annotationType().getName());
    }

    void addResolver(@Observes AfterBeanDiscovery beans) {
        beans.addBean()
                .types(Object.class)
                .qualifiers(new AnnotationLiteral<Deferred>() {})
                .produceWith(lookup -> {
                    Annotated place = lookup.select(InjectionPoint.class).get().getAnnotated();
                    return resources.resolve(Objects.requireNonNull(originals.get(place)));
                });
    }
}
