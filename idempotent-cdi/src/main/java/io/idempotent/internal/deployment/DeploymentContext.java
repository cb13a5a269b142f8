// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;

import io.idempotent.internal.settings.Findings;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Settings;
import io.idempotent.spi.Binding;
import io.idempotent.spi.ResultCodec;

/**
 * What an operation is checked against. Thread-safe.
 *
 * @param settings the settings
 * @param hasRedis whether there is Redis, by the settings or by the application's own client
 * @param json writes and reads results; empty if the application does that itself
 * @param hasHttpModule whether keys can come with requests
 * @param reconcilers how many reconciler beans an operation has
 * @param findings takes warnings, and knows which checks are suppressed
 * @param names which operation has which name. Two operations with one name would take each other's records
 */
public record DeploymentContext(
        Settings settings,
        boolean hasRedis,
        Optional<ResultCodec> json,
        boolean hasHttpModule,
        ToIntFunction<String> reconcilers,
        Findings findings,
        Map<String, Object> names) {

    /** No name is taken yet. */
    public DeploymentContext(
            Settings settings,
            boolean hasRedis,
            Optional<ResultCodec> json,
            boolean hasHttpModule,
            ToIntFunction<String> reconcilers) {
        this(settings, hasRedis, json, hasHttpModule, reconcilers, new Findings(settings), new ConcurrentHashMap<>());
    }

    /** For a check that the running application repeats: it logs the warnings then. */
    public DeploymentContext withoutWarnings() {
        return new DeploymentContext(
                settings, hasRedis, json, hasHttpModule, reconcilers, new Findings(settings, warning -> {}), names);
    }

    boolean hasVolatileStore() {
        return settings.isInMemory() || hasRedis;
    }

    /**
     * Whether any store is named. If an application is built before it runs, stores may be named only when it starts,
     * and an application without one does not start.
     */
    boolean knowsStore() {
        return hasVolatileStore() || settings.datasource().isPresent();
    }

    /**
     * Claims the name of an operation.
     *
     * @param name the name
     * @param owner a {@link BeanMethod}, or what a program has said of the operation
     * @return what is wrong if another one has it
     */
    public Optional<Problem> claimName(String name, Object owner) {
        Object first = names.merge(name, owner, DeploymentContext::holder);
        return isSame(first, owner)
                ? Optional.empty()
                : Optional.of(new Problem(
                        Message.DUPLICATE_NAME,
                        place(name, owner),
                        isInherited(first, owner)
                                ? "is inherited by several beans, whose calls would replay each other's results under"
                                        + " the name '"
                                        + name + "'; put @Idempotent on each of these classes instead, without a"
                                        + " 'name'. It then applies to all their methods"
                                : "has the operation name '" + name + "' of " + place(name, first) + "; "
                                        + ownNames(name, first, owner)));
    }

    /** A superclass takes the name over, so that its own generated subclasses are accepted, too. */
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
        return "give each its own 'name'";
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
