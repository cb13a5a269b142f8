// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.ejb.AfterBegin;
import jakarta.ejb.AfterCompletion;
import jakarta.ejb.BeforeCompletion;
import jakarta.ejb.Remote;
import jakarta.ejb.SessionSynchronization;
import jakarta.ejb.Singleton;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceContextType;
import jakarta.persistence.SynchronizationType;

/**
 * What the annotations of a session bean declare.
 *
 * @param type the class of the bean
 * @param ejbClass the same class, or the session bean that a test's stand-in extends
 */
record SessionBean(Class<?> type, Class<?> ejbClass) {
    private static final List<Class<? extends Annotation>> SYNCHRONIZATION =
            List.of(AfterBegin.class, BeforeCompletion.class, AfterCompletion.class);

    String name() {
        return find(Stateless.class)
                .map(Stateless::name)
                .or(() -> find(Stateful.class).map(Stateful::name))
                .or(() -> find(Singleton.class).map(Singleton::name))
                .filter(name -> !name.isEmpty())
                .orElse(ejbClass.getSimpleName());
    }

    /** A link is a bean's name, perhaps after that of its module, as in {@code billing.jar#Invoices}. */
    boolean isTargetOf(String link) {
        return link.equals(name()) || link.endsWith("#" + name()) || link.endsWith("/" + name());
    }

    boolean isStandIn() {
        return type != ejbClass;
    }

    boolean isPooled() {
        return type.isAnnotationPresent(Stateless.class);
    }

    boolean isStateful() {
        return type.isAnnotationPresent(Stateful.class);
    }

    boolean isSingleton() {
        return find(Singleton.class).isPresent();
    }

    boolean managesTransactions() {
        return find(TransactionManagement.class)
                .filter(management -> management.value() == TransactionManagementType.BEAN)
                .isPresent();
    }

    /** A bean that manages its own transactions never runs in that of its caller. */
    TransactionAttributeType findAttribute(Method method) {
        return managesTransactions()
                ? TransactionAttributeType.NOT_SUPPORTED
                : find(TransactionAttribute.class, method)
                        .map(TransactionAttribute::value)
                        .orElse(TransactionAttributeType.REQUIRED);
    }

    /**
     * Returns whether servers disagree on the transaction of a method. The compiler repeats the public methods of a
     * package-private superclass in the bean's class, and only some servers then take the attribute of that class.
     */
    boolean hasAmbiguousAttribute(Method method) {
        List<Method> declarations = streamMethods()
                .filter(each -> each.getName().equals(method.getName())
                        && Arrays.equals(each.getParameterTypes(), method.getParameterTypes())
                        && each.getReturnType() == method.getReturnType())
                .toList();
        Optional<Method> written =
                declarations.stream().filter(each -> !each.isBridge()).findFirst();
        return written.filter(each -> !Modifier.isAbstract(each.getModifiers()))
                .filter(each -> findAttribute(each) != findAttribute(declarations.get(0)))
                .isPresent();
    }

    /** A singleton's lifecycle callback has a transaction by default, and a stateful bean's has one on request. */
    TransactionAttributeType findAttribute(Class<? extends Annotation> callback) {
        boolean hasTransaction = streamMethods()
                .filter(method -> method.isAnnotationPresent(callback))
                .findFirst()
                .filter(method ->
                        isSingleton() || (isStateful() && method.isAnnotationPresent(TransactionAttribute.class)))
                .map(this::findAttribute)
                .filter(Set.of(TransactionAttributeType.REQUIRED, TransactionAttributeType.REQUIRES_NEW)::contains)
                .isPresent();
        return hasTransaction ? TransactionAttributeType.REQUIRES_NEW : TransactionAttributeType.NOT_SUPPORTED;
    }

    boolean hasRemoteView(Class<?> view) {
        return view.isInterface()
                && (view.isAnnotationPresent(Remote.class)
                        || find(Remote.class)
                                .filter(remote -> remote.value().length == 0
                                        || List.of(remote.value()).contains(view))
                                .isPresent());
    }

    /** Names the features of the bean that only a server can run. */
    Stream<String> findUnsupportedFeatures() {
        List<String> features = new ArrayList<>();
        if (SessionSynchronization.class.isAssignableFrom(type)) {
            features.add("SessionSynchronization");
        }
        SYNCHRONIZATION.stream()
                .filter(callback -> streamMethods().anyMatch(method -> method.isAnnotationPresent(callback)))
                .forEach(callback -> features.add("@" + callback.getSimpleName()));
        if (streamPersistenceContexts().anyMatch(context -> context.type() == PersistenceContextType.EXTENDED)) {
            features.add("an EXTENDED persistence context");
        }
        if (streamPersistenceContexts()
                .anyMatch(context -> context.synchronization() == SynchronizationType.UNSYNCHRONIZED)) {
            features.add("an UNSYNCHRONIZED persistence context");
        }
        return features.stream();
    }

    private Stream<PersistenceContext> streamPersistenceContexts() {
        Stream<Field> fields = ProjectClasses.withSupertypes(type).flatMap(each -> Stream.of(each.getDeclaredFields()));
        return Stream.<AnnotatedElement>concat(fields, streamMethods())
                .flatMap(member -> Stream.ofNullable(member.getAnnotation(PersistenceContext.class)));
    }

    private Stream<Method> streamMethods() {
        return ProjectClasses.withSupertypes(type).flatMap(each -> Stream.of(each.getDeclaredMethods()));
    }

    <A extends Annotation> Optional<A> find(Class<A> annotation) {
        return Optional.ofNullable(ejbClass.getAnnotation(annotation));
    }

    /**
     * An annotation on a class applies only to the methods which that class declares. A stand-in's method runs like the
     * one that it overrides, unless it has the annotation itself.
     */
    <A extends Annotation> Optional<A> find(Class<A> annotation, Method method) {
        return Stream.concat(Stream.of(method), findReplaced(method))
                .flatMap(each -> Stream.<AnnotatedElement>of(each, each.getDeclaringClass()))
                .flatMap(element -> Stream.ofNullable(element.getDeclaredAnnotation(annotation)))
                .findFirst();
    }

    private Stream<Method> findReplaced(Method method) {
        try {
            return isStandIn()
                    ? Stream.of(ejbClass.getMethod(method.getName(), method.getParameterTypes()))
                    : Stream.empty();
        } catch (NoSuchMethodException addedByStandIn) {
            return Stream.empty();
        }
    }
}
