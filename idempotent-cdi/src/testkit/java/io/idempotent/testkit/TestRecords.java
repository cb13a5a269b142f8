// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;

import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.internal.key.KeyCompiler;
import io.idempotent.internal.key.KeyTemplate;
import io.idempotent.internal.memory.MemoryStore;

/** What the library remembers of earlier calls, in tests with {@code idempotent.store=memory}. */
public final class TestRecords {
    private TestRecords() {}

    /** Forgets all calls, as between two tests. */
    public static void forgetAll() {
        store().forget(origin -> true);
    }

    /**
     * Forgets the call with one key.
     *
     * @param operation the operation's name, as in {@code @Idempotent(name = "payment")}
     * @param key the parts of the key, in order; none for a job without a key
     */
    public static void forget(String operation, Object... key) {
        String text = KeyTemplate.ofValues(operation, KeyCompiler.searched(key), new Object[0])
                .text();
        store().forget(origin ->
                origin.operation().equals(operation) && origin.key().equals(text));
    }

    /**
     * Lets time pass for all records: leases, retentions and periods end as if it had.
     *
     * @param time how much
     */
    public static void letPass(Duration time) {
        store().letPass(time);
    }

    private static MemoryStore store() {
        return CDI.current()
                .select(IdempotencyRuntime.class)
                .get()
                .memory()
                .orElseThrow(() -> new IllegalStateException(
                        "The records are in a database or in Redis; set idempotent.store=memory for this test"));
    }
}
