// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.internal.cdi.runtime.DeployedStores;
import io.idempotent.internal.protocol.store.KeyText;
import io.idempotent.internal.store.memory.MemoryStore;
import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.value.key.KeyCompiler;
import io.idempotent.internal.value.key.KeyTemplate;

/**
 * Deletes and ages the records of earlier calls, in memory or in the databases of all datasources. With a database per tenant, that
 * is the current tenant's. Records in Redis or in a custom store cannot be changed.
 */
public final class TestRecords {
    private TestRecords() {}

    /** Forgets all calls, as between two tests. */
    public static void forgetAll() {
        change(memory -> memory.forget(origin -> true), RecordTables::forgetAll);
    }

    /**
     * Forgets the call with one key.
     *
     * @param operation the operation's name, as in {@code @Idempotent(name = "payment")}
     * @param key the parts of the key, in order; none for a job without a key
     */
    public static void forget(String operation, Object... key) {
        if (!SettingsReader.read(Configuration.current()::value).records().storesKeys()) {
            throw new IllegalStateException(
                    "The records have no keys; set idempotent.records.store-keys=true, or call forgetAll()");
        }
        String text = KeyTemplate.ofValues(operation, KeyCompiler.searched(key), new Object[0])
                .text();
        change(
                memory -> memory.forget(origin -> origin.operation().equals(operation)
                        && List.of(text, KeyText.hashed(text)).contains(origin.key())),
                tables -> tables.forget(operation, text));
    }

    /**
     * Lets time pass for all records: leases, retentions and periods end as if it had. As in production, a database
     * may retain a record for up to ten seconds longer.
     *
     * @param time how much
     */
    public static void letPass(Duration time) {
        change(memory -> memory.letPass(time), tables -> tables.letPass(time));
    }

    private static void change(Consumer<MemoryStore> inMemory, Consumer<RecordTables> inDatabase) {
        DeployedStores stores =
                CDI.current().select(IdempotencyRuntime.class).get().deployedStores();
        if (stores.hasCustomStore()) {
            throw new IllegalStateException("TestRecords cannot change the records of idempotent.store=custom; change"
                    + " them in your store's database, or use new keys in each test");
        }
        stores.volatileStore().ifPresent(store -> {
            if (!(store instanceof MemoryStore memory)) {
                throw new IllegalStateException(
                        "Records are in Redis or a custom store; set idempotent.store=memory for this test");
            }
            inMemory.accept(memory);
        });
        stores.databases().stream().map(RecordTables::new).forEach(inDatabase);
    }
}
