// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

import io.idempotent.IdempotencyContext;
import io.idempotent.internal.feature.childkey.ChildKeys;
import io.idempotent.internal.feature.http.MissingHeader;
import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.StoreState;

/**
 * Implements {@link IdempotencyContext} by delegating to an attempt.
 *
 * @param attempt returns the attempt of the calling thread or, for a captured context, always the same attempt
 */
public record RunningContext(Supplier<Optional<Attempt>> attempt) implements IdempotencyContext {

    @Override
    public boolean isActive() {
        return attempt.get().isPresent();
    }

    private Attempt requireAttempt() {
        return attempt.get().orElseThrow(() -> new IllegalStateException("No @Idempotent method runs on this thread"));
    }

    /** Returns the attempt whose key identifies the work, so that its child keys are the same in a retry. */
    private Attempt keyed() {
        return MissingHeader.keyedOf(requireAttempt());
    }

    @Override
    public String operation() {
        return keyed().call().operation().name();
    }

    @Override
    public boolean isOwner() {
        Attempt running = keyed();
        boolean hasGivenKeyBack = running.hasReleasedLock() || !(running.state().store() instanceof StoreState.Open);
        return running.isOwner() && !(running.call().hasKey() && hasGivenKeyBack);
    }

    @Override
    public OptionalLong fence() {
        return keyed().fence();
    }

    @Override
    public String childKey(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("A child key needs a name that is not blank");
        }
        return ChildKeys.of(keyed()).use(name);
    }

    @Override
    public void markNotDone() {
        Attempt running = requireAttempt();
        // Without its header, a method that responds through an AsyncResponse has ended when it returns.
        if (!running.markNotDone() && !MissingHeader.marks(running)) {
            throw new IllegalStateException(
                    "Operation '" + running.operationName()
                            + "': markNotDone() came too late. Call it before the method returns, or before its stage completes.");
        }
    }

    @Override
    public IdempotencyContext capture() {
        Optional<Attempt> captured = Optional.of(requireAttempt());
        return new RunningContext(() -> captured);
    }
}
