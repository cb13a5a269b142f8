// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;

import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.spi.ResultCodec;

/**
 * The facts about the application that each operation is checked against. This class is thread-safe.
 *
 * @param settings the library's settings
 * @param hasRedis whether Redis is available, through the settings or through the application's own client bean
 * @param json the JSON codec for results; empty if the application has its own codec
 * @param hasHttpModule whether {@code idempotent-jaxrs-filter} is present, which reads keys from HTTP requests
 * @param reconcilers returns the number of reconciler beans for an operation name
 * @param findings receives warnings, and knows which checks are suppressed
 * @param names the owner of each operation name so far; two operations with one name would use each other's records
 */
public record DeploymentContext(
        Settings settings,
        boolean hasRedis,
        Optional<ResultCodec> json,
        boolean hasHttpModule,
        ToIntFunction<String> reconcilers,
        Findings findings,
        Map<String, Object> names) {

    private static final Set<String> REPLACING =
            Set.of("jakarta.enterprise.inject.Alternative", "jakarta.enterprise.inject.Specializes");

    /** Creates a context that logs warnings, and in which no operation name is taken yet. */
    public DeploymentContext(
            Settings settings,
            boolean hasRedis,
            Optional<ResultCodec> json,
            boolean hasHttpModule,
            ToIntFunction<String> reconcilers) {
        this(settings, hasRedis, json, hasHttpModule, reconcilers, new Findings(settings), new ConcurrentHashMap<>());
    }

    /**
     * Returns a copy of this context that discards warnings. It is for the checks that run both at deployment and at
     * startup, so that their warnings are logged only once, at startup.
     */
    public DeploymentContext withoutWarnings() {
        return new DeploymentContext(
                settings, hasRedis, json, hasHttpModule, reconcilers, new Findings(settings, warning -> {}), names);
    }

    public boolean hasVolatileStore() {
        return settings.isInMemory() || hasRedis;
    }

    /**
     * Returns whether any store is configured. If none is, deployment does not check whether each operation has a
     * suitable store. An application that is built ahead of time may configure its stores only at startup, and startup
     * fails anyway if there is still no store.
     */
    public boolean knowsStore() {
        return hasVolatileStore() || settings.hasDurableStore();
    }

    /**
     * Registers an operation's name, and checks that no other operation has the same name.
     *
     * @param name the name of the operation
     * @param owner the {@link BeanMethod}, or the description of an operation that the application builds in code
     * @return the problem if another operation already has the name, and otherwise empty
     */
    public Optional<Problem> claimName(String name, Object owner) {
        Object first = names.merge(name, owner, DeploymentContext::holder);
        if (isSame(first, owner) || isOverriddenBy(first, owner)) {
            return Optional.empty();
        }
        return Optional.of(new Problem(Message.DUPLICATE_NAME, place(name, owner), describeClash(name, first, owner)));
    }

    private static String describeClash(String name, Object first, Object owner) {
        if (isInherited(first, owner)) {
            return "is inherited by several beans, whose calls would replay each other's results under the name '"
                    + name + "'; put @Idempotent on each of these classes instead, without a"
                    + " 'name'. It then applies to all their methods. A bean that already has"
                    + " records must instead override the method, and keep this name";
        }
        return "has the operation name '" + name + "' of " + place(name, first) + "; " + ownNames(name, first, owner);
    }

    /**
     * Chooses which of two operations with the same name is registered as the name's owner. Normally the first one
     * stays. The exception is one method that is found first in a subclass, such as one that the container has
     * generated, and then in the superclass. The superclass then becomes the owner, so that its other subclasses also
     * count as the same operation and cause no name clash.
     */
    private static Object holder(Object first, Object second) {
        return first instanceof BeanMethod one
                        && second instanceof BeanMethod other
                        && one.isSame(other)
                        && other.beanClass().isAssignableFrom(one.beanClass())
                ? second
                : first;
    }

    private static String ownNames(String name, Object first, Object second) {
        if (first instanceof BeanMethod one
                && second instanceof BeanMethod other
                && one.beanClass() == other.beanClass()
                && Binding.find(other.method(), other.beanClass())
                        .filter(binding -> !binding.isOnMethod()
                                && !binding.annotation().name().isEmpty())
                        .isPresent()) {
            return "a 'name' on a class applies to all its methods, so move the annotation to each method, as in @Idempotent(name = \""
                    + name + "-" + other.method().getName()
                    + "\", ...). A method that already has records keeps the name '" + name + "'";
        }
        return "give each its own 'name'. A method that already has records keeps this name"
                + ". To share keys, let both call one idempotent method";
    }

    /**
     * Returns whether the name's owner overrides the method in a bean that replaces the method's bean. JAX-RS still
     * reports the replaced class as the resource. Superclasses that are in use are registered first, so they never get
     * here.
     */
    private static boolean isOverriddenBy(Object first, Object second) {
        return first instanceof BeanMethod one
                && second instanceof BeanMethod other
                && one.beanClass() != other.beanClass()
                && other.beanClass().isAssignableFrom(one.beanClass())
                && !Collections.disjoint(REPLACING, BeanMethod.annotations(one.beanClass()))
                && one.declarations().anyMatch(other.method()::equals);
    }

    private static boolean isInherited(Object first, Object second) {
        return first instanceof BeanMethod one
                && second instanceof BeanMethod other
                && one.method().equals(other.method());
    }

    private static boolean isSame(Object first, Object second) {
        return (first instanceof BeanMethod one && second instanceof BeanMethod other)
                ? one.isSame(other)
                : first.equals(second);
    }

    private static String place(String name, Object owner) {
        return owner instanceof BeanMethod method ? Problem.place(method.method()) : "operation '" + name + "'";
    }
}
