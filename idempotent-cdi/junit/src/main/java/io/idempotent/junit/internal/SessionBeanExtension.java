// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessProducer;
import jakarta.enterprise.inject.spi.ProcessSyntheticObserverMethod;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.ExcludeClassInterceptors;
import jakarta.interceptor.Interceptors;

import io.idempotent.internal.cdi.InterceptedObservers;

/** Turns session beans into CDI beans whose first interceptor is {@link EjbInterceptor}. */
class SessionBeanExtension implements Extension {
    private final SessionBeans beans;
    private final EjbReferences references;
    private final EjbResources resources;
    private final JpaUnits units;

    private static final class WithEjbInterceptor extends AnnotationLiteral<Interceptors> implements Interceptors {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("ImmutableAnnotationChecker") // Weld does not change the original of a configured type.
        private final transient Annotated place;

        WithEjbInterceptor(Annotated place) {
            this.place = place;
        }

        @Override
        public Class<?>[] value() {
            Stream<Class<?>> own = Stream.ofNullable(place.getAnnotation(Interceptors.class))
                    .flatMap(annotation -> Stream.<Class<?>>of(annotation.value()));
            return Stream.concat(Stream.of(EjbInterceptor.class), own).toArray(Class<?>[]::new);
        }
    }

    SessionBeanExtension(SessionBeans beans, EjbReferences references, EjbResources resources, JpaUnits units) {
        this.beans = beans;
        this.references = references;
        this.resources = resources;
        this.units = units;
    }

    void addInterceptor(@Observes ProcessAnnotatedType<?> found) {
        if (beans.find(found.getAnnotatedType().getJavaClass()).isPresent()) {
            var type = found.configureAnnotatedType();
            type.remove(Interceptors.class::isInstance).add(new WithEjbInterceptor(type.getAnnotated()));
            type.filterMethods(method -> method.isAnnotationPresent(ExcludeClassInterceptors.class))
                    .forEach(method -> method.remove(Interceptors.class::isInstance)
                            .add(new WithEjbInterceptor(method.getAnnotated())));
        }
    }

    void setScope(@Observes ProcessBeanAttributes<?> found, BeanManager container) {
        if (found.getAnnotated() instanceof AnnotatedType<?> type) {
            beans.find(type.getJavaClass()).ifPresent(bean -> {
                Class<? extends Annotation> scope =
                        chooseScope(bean, found.getBeanAttributes().getScope(), container);
                found.configureBeanAttributes().scope(scope);
                if (!hasFinalBusinessMethod(bean)) {
                    found.ignoreFinalMethods();
                }
            });
        }
    }

    /** Weld would demand that a session-scoped stateful bean is serializable. A test has only one session anyway. */
    private static Class<? extends Annotation> chooseScope(
            SessionBean bean, Class<? extends Annotation> declared, BeanManager container) {
        if (bean.isPooled()) {
            return StatelessPool.Pooled.class;
        }
        return bean.isStateful() && !container.isPassivatingScope(declared) ? declared : ApplicationScoped.class;
    }

    /** Such a method would run without its transaction, so Weld shall reject the bean. */
    private static boolean hasFinalBusinessMethod(SessionBean bean) {
        return Stream.of(bean.type().getMethods())
                .filter(method -> method.getDeclaringClass() != Object.class)
                .map(Method::getModifiers)
                .anyMatch(modifiers -> Modifier.isFinal(modifiers) && !Modifier.isStatic(modifiers));
    }

    @SuppressWarnings("unchecked") // The reference has the type of the field.
    <T> void produceReference(@Observes ProcessProducer<?, T> found) {
        if (found.getAnnotatedMember().getJavaMember() instanceof Field field && field.isAnnotationPresent(EJB.class)) {
            found.configureProducer().produceWith(any -> (T) references.resolve(field, field.getType()));
        }
    }

    /** Weld would take an event that a bean fires to itself for a self-invocation, and skip the observer's attribute. */
    <T> void interceptObserver(@Observes ProcessObserverMethod<T, ?> found, BeanManager container) {
        var observer = found.getObserverMethod();
        if (!observer.isAsync() && !(found instanceof ProcessSyntheticObserverMethod)) {
            beans.find(observer.getBeanClass())
                    .filter(bean -> !joinsCompletedTransaction(found, bean))
                    .ifPresent(any ->
                            container.getExtension(InterceptedObservers.class).ensureInterception(found, container));
        }
    }

    /** The interceptor would reject such an observer, although it is correct if it only updates a cache, for example. */
    private boolean joinsCompletedTransaction(ProcessObserverMethod<?, ?> found, SessionBean bean) {
        TransactionPhase phase = found.getObserverMethod().getTransactionPhase();
        return phase != TransactionPhase.IN_PROGRESS
                && phase != TransactionPhase.BEFORE_COMPLETION
                && beans.joinsCompletedTransaction(
                        bean.findAttribute(found.getAnnotatedMethod().getJavaMember()));
    }

    void addServices(@Observes AfterBeanDiscovery container) {
        container.addContext(beans.pool());
        container.addBean().types(SessionBeans.class).createWith(any -> beans);
    }

    /** A unit without schema generation opens later, because a singleton may be what migrates its tables. */
    void start(@Observes @Priority(Integer.MAX_VALUE - 1) Startup event) {
        units.openThoseThatCreateTables();
        resources.ignoreTimersDuring(() -> {
            Singletons.startAll(beans);
            beans.asynchronousCalls().awaitAll();
        });
    }

    void stop(@Observes Shutdown event) {
        beans.pool().destroyAll();
    }
}
