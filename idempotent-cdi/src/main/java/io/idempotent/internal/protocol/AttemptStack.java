// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

import io.idempotent.spi.Digest;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the attempts whose methods are running on each thread, so that a nested call and {@code IdempotencyContext}
 * find the enclosing attempt. Thread-safe.
 */
public final class AttemptStack {
    /**
     * The innermost attempt that runs on each thread. The field is not static, because each deployed application needs
     * its own.
     */
    private final ScopedValue<Frame> top = ScopedValue.newInstance();

    /** An entry in a thread's stack of running attempts. It links to the entry of the enclosing attempt. */
    private record Frame(Attempt attempt, @Nullable Frame around) {}

    /** Returns the innermost attempt that runs on the calling thread. */
    public Optional<Attempt> innermost() {
        return Optional.ofNullable(findTop()).map(Frame::attempt);
    }

    /** Returns the innermost attempt with the given key that runs on the calling thread. */
    public Optional<Attempt> find(Digest digest) {
        return find(attempt -> attempt.hold().digest().equals(digest));
    }

    /** Returns the innermost attempt that runs on the calling thread, and meets the condition. */
    public Optional<Attempt> find(Predicate<Attempt> condition) {
        for (Frame frame = findTop(); frame != null; frame = frame.around()) {
            if (condition.test(frame.attempt())) {
                return Optional.of(frame.attempt());
            }
        }
        return Optional.empty();
    }

    /** Runs an invocation, and makes its attempt the innermost attempt of the calling thread for that time. */
    @Nullable
    public Object during(Attempt attempt, Callable<? extends @Nullable Object> invocation) throws Exception {
        return ScopedValue.where(top, new Frame(attempt, findTop()))
                .<@Nullable Object, Exception>call(invocation::call);
    }

    private @Nullable Frame findTop() {
        return top.isBound() ? top.get() : null;
    }
}
