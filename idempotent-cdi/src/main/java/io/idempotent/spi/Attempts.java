// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.lang.reflect.Method;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The entry point for the HTTP module. The module finds a method's operation, reads the request's key and
 * {@linkplain KeyedOperation#begin begins} the attempt. The method's interceptor joins that attempt and records its
 * commit. The module then reports the response, which ends the attempt.
 *
 * <p>An injectable bean. Thread-safe.
 *
 * @deprecated not for applications: this type connects the library's two jars, and exposes the token secret
 * @hidden
 */
@Deprecated(since = "1.1.0")
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag @hidden.
public interface Attempts {

    /**
     * Returns the settings for HTTP requests. It may be called before the application has started.
     *
     * @return the settings; an invalid setting has its default value here, and fails the deployment
     */
    HttpSettings settings();

    /**
     * Finds the operation of a method.
     *
     * @param method the method that serves a request
     * @param beanClass the class of the object that it is called on, or a generated subclass
     * @return the operation; empty if it stores results, not responses
     * @throws io.idempotent.IdempotencyException if the method is misconfigured
     */
    Optional<KeyedOperation> find(Method method, Class<?> beanClass);

    /**
     * Returns the name of the caller who owns a request's key. That is the caller whom a {@link PrincipalResolver} bean
     * names, or else the caller whom the server has authenticated. A server's placeholder for unauthenticated callers
     * does not count as a name.
     *
     * @param operation the name of the requested operation, which may itself declare whether it allows unauthenticated
     *     callers
     * @param authenticated the principal of the request's security context, if it has one
     * @return the caller's name; an empty string for all unauthenticated callers, if the application allows them
     * @throws io.idempotent.IdempotencyException if the caller is not authenticated
     */
    String sender(String operation, Optional<Principal> authenticated);

    /**
     * Returns whether a principal may be a user who has no name, and must not be taken for an anonymous caller.
     *
     * @param operation the name of the requested operation
     * @param authenticated the principal of the request's security context
     * @return false for a principal with a name, and for a known placeholder of unauthenticated callers
     * @since 1.2.0
     */
    default boolean isNameless(String operation, Principal authenticated) {
        return false;
    }

    /**
     * Provides the user of the current request to its idempotent calls with {@code includePrincipal}. This method must be
     * called in a request filter.
     *
     * @param user returns the principal of the request's security context; it is asked only if a call needs it
     * @since 1.2.0
     */
    default void identifyCaller(Supplier<Optional<Principal>> user) {}

    /**
     * Returns a secret that all nodes of the application share, and that needs no configuration. The secret is created
     * once, at random, and stored in the application's database. Without a database it is stored in Redis, where it can
     * be lost.
     *
     * @param name the name of the secret
     * @return 32 bytes, the same on every node
     * @throws io.idempotent.StoreUnavailableException if the secret can neither be read nor created now
     */
    Bytes secret(String name);

    /**
     * Returns the classes with idempotent methods that were found at deployment. On some servers, a resource class
     * without a scope is not found.
     *
     * @return the bean classes
     */
    List<Class<?>> guardedClasses();

    /**
     * Logs a deployment warning once, unless {@code idempotent.suppress-checks} names it.
     *
     * @param id the number of the message
     * @param method the method that the warning is about
     * @param text the problem and its remedy
     */
    default void warn(String id, Method method, String text) {
        System.getLogger("io.idempotent")
                .log(System.Logger.Level.WARNING, "IDEMPOTENT-" + id + " " + method + ": " + text);
    }

    /**
     * Finds the operation of a resource method that stores results instead of responses, and that {@link #find}
     * therefore does not return.
     *
     * @param method the method that serves a request
     * @param beanClass the class of the object that it is called on, or a generated subclass
     * @return the operation; empty if it stores responses, or its class is not a bean
     */
    default Optional<KeyedOperation> findStoringResults(Method method, Class<?> beanClass) {
        return Optional.empty();
    }

    /**
     * Returns whether a resource method declares a transaction, as a CDI bean or as an EJB. It need not be idempotent.
     *
     * @param method the method that serves a request
     * @param beanClass the class of the object that it is called on, or a generated subclass
     * @return whether the method always runs in a transaction
     */
    default boolean isTransactional(Method method, Class<?> beanClass) {
        return false;
    }

    /**
     * Lets the idempotent calls of the current request return an error status that rolls back the resource method's
     * transaction. Otherwise such a call throws an exception. This method must be called in a request filter.
     *
     * @return a check that must run, on any thread, before a status below 400 is sent. It throws a
     *     {@link io.idempotent.TransactionLostException} if that status would hide such a rollback
     */
    default Runnable watchTransaction() {
        return () -> {};
    }

    /**
     * Returns the methods, fields and types that the selected methods use, directly or through other classes of their
     * application.
     *
     * @param type the class that declares or inherits the methods
     * @param methods selects the methods by name
     * @return the members that are used; empty if the class file cannot be read
     */
    default Set<Member> usedBy(Class<?> type, Predicate<String> methods) {
        return Set.of();
    }

    /**
     * Reads the class file of one class.
     *
     * @param type the class
     * @return for each method, the methods that it calls, the fields that it reads and the types that it tests or casts
     *     to; empty if the file cannot be read
     */
    default Map<Member, Set<Member>> codeOf(Class<?> type) {
        return Map.of();
    }

    /**
     * Returns {@code idempotent.http.exact-replay}.
     *
     * @return whether a retry gets the bytes that were sent
     * @since 1.2.0
     */
    default boolean isReplayExact() {
        return false;
    }

    /**
     * Returns {@code idempotent.http.strict-replay}.
     *
     * @return whether only sent responses are replayed behind an opaque provider
     */
    default boolean isReplayStrict() {
        return false;
    }

    /**
     * Returns {@code idempotent.http.repeatable-providers}.
     *
     * @return class names, with a dot before that of a nested class
     */
    default Set<String> repeatableProviders() {
        return Set.of();
    }

    /**
     * A method that is called, a static field that is read, or the type of another object that is used.
     *
     * @param owner the name of the class that has the member
     * @param name its name; empty for a type
     * @param descriptor as in a class file; empty for a type
     * @hidden
     */
    record Member(String owner, String name, String descriptor) {}
}
