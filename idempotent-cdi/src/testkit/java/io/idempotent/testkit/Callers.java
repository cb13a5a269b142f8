// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.security.Principal;
import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.spi.PrincipalResolver;
import org.jspecify.annotations.Nullable;

/**
 * Makes a call as a request of a user or of a guest, so that a test can repeat it as another caller. A test's plain call
 * counts as a job, which gets the result of any user.
 *
 * <pre>{@code
 * Callers.asUser("ann", () -> expenses.submit("1"));
 * assertThrows(IdempotencyException.class, () -> Callers.asUser("bob", () -> expenses.submit("1")));
 * }</pre>
 *
 * <p>Only the library sees this caller. Your own code still reads its user as it always does.
 *
 * @since 2.0.0
 */
public final class Callers {
    private Callers() {}

    private record Sender(Optional<Principal> principal) implements RequestSender {
        @Override
        public Optional<String> credential() {
            return Optional.empty();
        }

        @Override
        public String describeRequest() {
            return "";
        }
    }

    /**
     * Makes a call on this thread, as a request of a user.
     *
     * @param name the name of the user's principal
     * @param call calls a bean
     * @param <T> the type of the result
     * @return the call's result
     * @throws Exception what the call throws
     * @throws AssertionError if a {@link PrincipalResolver} names another user, because its name would count
     */
    public static <T extends @Nullable Object> T asUser(String name, Callable<T> call) throws Exception {
        if (name.isBlank()) {
            throw new IllegalArgumentException("The user's name is blank. Call asGuest for a request without a user.");
        }
        return callAs(Optional.of(name), call);
    }

    /**
     * Makes a call on this thread, as a request without a user.
     *
     * @param call calls a bean
     * @param <T> the type of the result
     * @return the call's result
     * @throws Exception what the call throws
     * @throws AssertionError if a {@link PrincipalResolver} names a user, because its name would count
     */
    public static <T extends @Nullable Object> T asGuest(Callable<T> call) throws Exception {
        return callAs(Optional.empty(), call);
    }

    private static <T extends @Nullable Object> T callAs(Optional<String> user, Callable<T> call) throws Exception {
        Sender sender = new Sender(user.map(name -> () -> name));
        return new RequestContexts().within(() -> {
            requireResolverToAgree(user);
            return CDI.current().select(HttpBridge.class).get().callAs(sender, call);
        });
    }

    private static void requireResolverToAgree(Optional<String> user) {
        Optional<String> resolved = askResolver();
        if (resolved.isPresent() && !resolved.equals(user)) {
            throw new UntestableCallError(
                    "your PrincipalResolver names another caller. Let it return this one, or nobody.");
        }
    }

    /** A resolver may throw in a test, which has no real request. The call then goes on without its name. */
    private static Optional<String> askResolver() {
        Instance<PrincipalResolver> resolver = CDI.current().select(PrincipalResolver.class);
        try {
            return resolver.isResolvable() ? resolver.get().principal() : Optional.empty();
        } catch (RuntimeException noUser) {
            return Optional.empty();
        }
    }
}
