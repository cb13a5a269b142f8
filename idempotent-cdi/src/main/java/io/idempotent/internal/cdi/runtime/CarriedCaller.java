// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.io.Serializable;
import java.util.Optional;

import io.idempotent.internal.cdi.runtime.CallOrigin.User;
import org.jspecify.annotations.Nullable;

/**
 * The caller whom a task takes from the thread that creates it to the thread that runs it. Immutable.
 *
 * <p>A server may serialize a task's context. The caller is then left out, because it can contain a token.
 */
public final class CarriedCaller implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Carries nobody, and hides whomever the thread has carried before. */
    public static final CarriedCaller NONE = new CarriedCaller(null);

    /** This is no scoped value, because an executor begins and ends a task's context in two separate calls. */
    private static final ThreadLocal<@Nullable CarriedCaller> CURRENT = new ThreadLocal<>();

    private final transient @Nullable CallOrigin origin;

    CarriedCaller(@Nullable CallOrigin origin) {
        this.origin = origin;
    }

    /** Returns the caller of the task that the calling thread runs. */
    public static CarriedCaller current() {
        CarriedCaller current = CURRENT.get();
        return current == null ? NONE : current;
    }

    /** Gives this caller to the calling thread, and returns the action that restores the previous one. */
    public Runnable apply() {
        CarriedCaller previous = current();
        set();
        return previous::set;
    }

    private void set() {
        if (origin == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(this);
        }
    }

    Optional<CallOrigin> origin() {
        return Optional.ofNullable(origin);
    }

    Optional<User> user() {
        return origin instanceof User user ? Optional.of(user) : Optional.empty();
    }
}
