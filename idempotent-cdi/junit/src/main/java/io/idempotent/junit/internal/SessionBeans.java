// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;

import org.jboss.weld.bean.ClassBean;

/** The session beans of one container, and the services that their calls share. It is thread-safe. */
final class SessionBeans {
    private final Map<Class<?>, SessionBean> beans = new HashMap<>();
    private final List<EjbJarXml> descriptors = EjbJarXml.findAll();
    private final StatelessPool pool = new StatelessPool();
    private final AsynchronousCalls asynchronousCalls;
    private final UnsupportedUses unsupported;
    private final KitOptions options;

    SessionBeans(
            BeanSelection selection,
            UnsupportedUses unsupported,
            AsynchronousCalls asynchronousCalls,
            KitOptions options) {
        this.options = options;
        this.unsupported = unsupported;
        this.asynchronousCalls = asynchronousCalls;
        List<Class<?>> declaredInXml =
                descriptors.stream().flatMap(EjbJarXml::findSessionBeans).toList();
        for (Class<?> type : selection.selected()) {
            // A stand-in inherits methods, which must not lose their transactions.
            Stream<Class<?>> classes = selection.isOfTest(type) ? ProjectClasses.withSupertypes(type) : Stream.of(type);
            classes.filter(each -> BeanSelection.isEjb(each) || declaredInXml.contains(each))
                    .findFirst()
                    .ifPresent(ejbClass -> beans.put(type, new SessionBean(type, ejbClass)));
        }
    }

    Optional<SessionBean> find(Class<?> type) {
        return Optional.ofNullable(beans.get(type));
    }

    /** A producer reports the class that declares it as its bean class, but is no session bean. */
    Optional<SessionBean> find(Bean<?> bean) {
        return bean instanceof ClassBean<?> ? find(bean.getBeanClass()) : Optional.empty();
    }

    /** The class of an intercepted instance is a subclass that Weld has generated. */
    SessionBean findByInstance(Object instance) {
        return ProjectClasses.withSupertypes(instance.getClass())
                .flatMap(type -> find(type).stream())
                .findFirst()
                .orElseThrow();
    }

    Stream<Bean<?>> findCdiBeans(Predicate<SessionBean> condition) {
        return CDI.current().getBeanManager().getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .filter(bean -> find(bean).filter(condition).isPresent())
                .sorted(Comparator.comparing(bean -> bean.getBeanClass().getName()));
    }

    /** Throws if the bean would run differently on a server. The lock guards the DOM trees of the descriptors. */
    synchronized void requireSupport(SessionBean bean) {
        String features = Stream.concat(
                        bean.findUnsupportedFeatures(),
                        descriptors.stream().flatMap(file -> file.findIgnoredEntries(bean)))
                .collect(Collectors.joining(" and "));
        if (!features.isEmpty()) {
            throw unsupported.rejectFeature(bean.ejbClass(), features);
        }
    }

    /** Throws if a server would treat the bean's exception differently. */
    synchronized void requireSupport(SessionBean bean, Throwable failure) {
        for (EjbJarXml file : descriptors) {
            if (file.hasIgnoredException(bean, failure)) {
                throw unsupported.rejectFeature(bean.ejbClass(), "<application-exception> in " + file.path());
            }
        }
    }

    /** WildFly lets such a call join the completed transaction. Payara, which has EclipseLink, begins a new one. */
    boolean joinsCompletedTransaction(TransactionAttributeType attribute) {
        boolean joins =
                attribute == TransactionAttributeType.REQUIRED || attribute == TransactionAttributeType.SUPPORTS;
        return joins && !options.usesEclipseLink();
    }

    void requireSupportAfterCompletion(SessionBean bean, TransactionAttributeType attribute) {
        if (joinsCompletedTransaction(attribute)) {
            throw unsupported.reject(bean.ejbClass().getName() + " is called with " + attribute
                    + " after its caller's transaction has ended, for example as an AFTER_SUCCESS observer. On WildFly,"
                    + " its writes would be lost. Give the method REQUIRES_NEW or NOT_SUPPORTED. "
                    + Limits.USE_ECLIPSELINK);
        }
    }

    StatelessPool pool() {
        return pool;
    }

    AsynchronousCalls asynchronousCalls() {
        return asynchronousCalls;
    }

    UnsupportedUses unsupported() {
        return unsupported;
    }
}
