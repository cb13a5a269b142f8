// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;

import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedParameter;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceUnit;

import org.jboss.weld.injection.spi.JpaInjectionServices;
import org.jboss.weld.injection.spi.ResourceInjectionServices;
import org.jboss.weld.injection.spi.ResourceReferenceFactory;
import org.jboss.weld.injection.spi.helpers.SimpleResourceReference;
import org.jspecify.annotations.Nullable;

/** Serves {@code @Resource}, {@code @PersistenceContext} and {@code @PersistenceUnit}. JNDI names are ignored. */
final class ServerResources implements ResourceInjectionServices, JpaInjectionServices {
    private final JpaUnits units;
    private final Map<Class<?>, Object> builtIn;
    private final Function<InjectionPoint, @Nullable Object> placeholders;

    private ServerResources(
            JpaUnits units, Map<Class<?>, Object> builtIn, Function<InjectionPoint, @Nullable Object> placeholders) {
        this.units = units;
        this.builtIn = builtIn;
        this.placeholders = placeholders;
    }

    static ServerResources withoutEjbs(JpaUnits units, BeanSelection beans) {
        return new ServerResources(units, Map.of(), point -> {
            boolean isEjb = DeferredInjection.isEjbReference(point.getAnnotated())
                    || beans.needsDeferredInjection(rawType(point));
            String message = describeMissing(point) + (isEjb ? ". " + MissingBeans.NO_EJBS : "");
            return Proxies.failing(rawType(point), () -> new IllegalStateException(message));
        });
    }

    static ServerResources withEjbs(JpaUnits units, SessionBeans beans, EjbResources ofEjbs) {
        return new ServerResources(units, ofEjbs.listByType(), point -> {
            // A stand-in inherits the fields of the bean that it replaces, such as a mail session.
            // It must still start.
            boolean isOfStandIn = Optional.ofNullable(point.getBean())
                    .flatMap(beans::find)
                    .filter(SessionBean::isStandIn)
                    .isPresent();
            Class<?> type = rawType(point);
            return isOfStandIn && !type.isInterface() && !type.isPrimitive()
                    ? null
                    : Proxies.failing(type, () -> beans.unsupported().reject(describeMissing(point)));
        });
    }

    /** Returns a bean of the required type if there is one, and otherwise a placeholder that fails when it is used. */
    @Nullable
    Object resolve(InjectionPoint point) {
        BeanManager beans = CDI.current().getBeanManager();
        Class<?> type = rawType(point);
        // A field with @Produces and @Resource cannot be its own source.
        boolean isProducer = point.getAnnotated().isAnnotationPresent(Produces.class);
        if (type == DataSource.class) {
            return CDI.current().select(DataSource.class).get();
        }
        if (builtIn.containsKey(type)) {
            return builtIn.get(type);
        }
        if (!isProducer
                && !beans.getBeans(point.getType(), point.getQualifiers().toArray(Annotation[]::new))
                        .isEmpty()) {
            return beans.getInjectableReference(point, beans.createCreationalContext(null));
        }
        if (!isProducer && point.getMember() instanceof Field field && EnvironmentEntries.isEntryWithoutValue(field)) {
            return EnvironmentEntries.readInitialValue(field);
        }
        return placeholders.apply(point);
    }

    private static String describeMissing(InjectionPoint point) {
        return point.getMember().getDeclaringClass().getName() + "."
                + point.getMember().getName()
                + " needs " + rawType(point).getName()
                + ". @IdempotentTest does not have that resource of a server; " + adviseStandIn(rawType(point));
    }

    /** The test class is no bean, so Weld would ignore a producer that it declares itself. */
    static String adviseStandIn(Class<?> type) {
        return "give the test a static nested class with @Dependent, and declare a @Produces method of the type "
                + type.getName() + " in that class";
    }

    static Class<?> rawType(InjectionPoint point) {
        Type type = point.getType() instanceof ParameterizedType generic ? generic.getRawType() : point.getType();
        return type instanceof Class<?> raw ? raw : Object.class;
    }

    @Override
    public ResourceReferenceFactory<Object> registerResourceInjectionPoint(InjectionPoint point) {
        return () -> new SimpleResourceReference<>(resolve(point));
    }

    @Override
    public ResourceReferenceFactory<Object> registerResourceInjectionPoint(String jndiName, String mappedName) {
        throw new UnsupportedOperationException("@IdempotentTest has no JNDI");
    }

    @Override
    public ResourceReferenceFactory<EntityManager> registerPersistenceContextInjectionPoint(InjectionPoint point) {
        String unit = member(point).getAnnotation(PersistenceContext.class).unitName();
        return () -> new SimpleResourceReference<>(units.entityManager(unit));
    }

    @Override
    public ResourceReferenceFactory<EntityManagerFactory> registerPersistenceUnitInjectionPoint(InjectionPoint point) {
        String unit = member(point).getAnnotation(PersistenceUnit.class).unitName();
        return () ->
                new SimpleResourceReference<>(Proxies.of(EntityManagerFactory.class, method -> units.factory(unit)));
    }

    private static Annotated member(InjectionPoint point) {
        return point.getAnnotated() instanceof AnnotatedParameter<?> ofSetter
                ? ofSetter.getDeclaringCallable()
                : point.getAnnotated();
    }

    @Override
    public void cleanup() {
        // The test server closes the units.
    }
}
