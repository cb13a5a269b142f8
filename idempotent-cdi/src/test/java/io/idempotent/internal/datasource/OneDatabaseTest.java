// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.datasource;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.idempotent.internal.settings.DatasourceName;
import io.idempotent.internal.sql.schema.SchemaState;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** On a server that never reports the end of the application's start. */
class OneDatabaseTest {

    @Test
    void missingTables_areLeftAloneDuringTheLongestStart_andThenLoggedOnce() {
        AtomicLong now = new AtomicLong();
        AtomicInteger tries = new AtomicInteger();
        OneDatabase database = new OneDatabase(
                DatasourceName.DEFAULT,
                new OneDatabase.Peers() {
                    @Override
                    public boolean tolerateOutage() {
                        return false;
                    }

                    @Override
                    public boolean reconcileInstead() {
                        return false;
                    }
                },
                () -> SchemaState.MISSING,
                problems -> {
                    problems.accept("try " + tries.incrementAndGet());
                    return Optional.empty();
                },
                sql -> null,
                now::get);
        try (LogBook log = LogBook.open()) {
            now.set(Databases.STARTUP_TIMEOUT.toNanos() - 1);
            database.retry();
            assertThat(tries).hasValue(0);

            now.incrementAndGet();
            database.retry();
            database.retry();

            assertThat(tries).hasValue(2);
            assertThat(log.said())
                    .filteredOn(line -> line.contains("IDEMPOTENT-260"))
                    .singleElement()
                    .asString()
                    .contains("try 1");
        }
    }
}
