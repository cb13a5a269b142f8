// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;

/** A bean that is looked up for one use. An {@code Instance} retains each dependent bean until that is destroyed. */
public record BorrowedBean<T>(Instance.Handle<T> handle) implements AutoCloseable {
    public static <T> BorrowedBean<T> of(Instance<T> beans) {
        return new BorrowedBean<>(beans.getHandle());
    }

    public T get() {
        return handle.get();
    }

    /** Closing the handle itself could also destroy a bean that others share. */
    @Override
    public void close() {
        if (handle.getBean().getScope().equals(Dependent.class)) {
            try {
                handle.destroy();
            } catch (UnsupportedOperationException builtIn) {
                // A container can refuse to destroy its own beans, such as the Principal, which it does not retain.
            }
        }
    }
}
