// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.idempotent.internal.store.sql.schema.SchemaState;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the background check before the server reports the application's start, which some servers never do. */
class OneDatabaseTest {
    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger tries = new AtomicInteger();
    private final AtomicInteger lookups = new AtomicInteger();
    private Runnable duringEachTry = () -> {};

    private OneDatabase database(SchemaState found) {
        Supplier<SchemaState> state = () -> {
            lookups.incrementAndGet();
            return found;
        };
        return new OneDatabase(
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
                state,
                problems -> {
                    problems.accept("try " + tries.incrementAndGet());
                    duringEachTry.run();
                    return Optional.empty();
                },
                sql -> null,
                now::get);
    }

    private boolean retryLooksUp(OneDatabase database) {
        int before = lookups.get();
        database.retry();
        return lookups.get() > before;
    }

    @Test
    void missingTables_areLeftAloneDuringTheLongestStart_andThenLoggedOnce() {
        OneDatabase database = database(SchemaState.MISSING);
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

    /** On Payara, such a lookup can make the application's own first lookup fail, and with it the deployment. */
    @Test
    void unboundDatasource_isNotLookedUpInTheBackground_untilTheTimeout() {
        OneDatabase database = database(SchemaState.UNBOUND);
        assertThat(database.problems()).isEmpty();

        now.set(OneDatabase.BINDING_TIMEOUT.toNanos() - 1);
        assertThat(retryLooksUp(database)).isFalse();
        assertThat(tries).hasValue(0);

        now.incrementAndGet();
        assertThat(retryLooksUp(database)).isTrue();
    }

    @Test
    void unboundDatasource_isLookedUpInTheBackground_onlyAfterTheLookupAtTheStart() {
        OneDatabase database = database(SchemaState.UNBOUND);
        assertThat(database.problems()).isEmpty();
        AtomicBoolean hasOverlapped = new AtomicBoolean(true);
        duringEachTry = () -> {
            duringEachTry = () -> {};
            hasOverlapped.set(retryLooksUp(database));
        };

        database.applicationStarted();

        assertThat(hasOverlapped).isFalse();
        assertThat(retryLooksUp(database)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"MISSING", "OUTDATED"})
    void boundDatasource_isWatchedFromTheBeginning(SchemaState found) {
        OneDatabase database = database(found);
        assertThat(database.problems()).isEmpty();

        assertThat(retryLooksUp(database)).isTrue();
    }

    /** The application's migration can make an inspection fail, or can hold all connections of a small pool. */
    @ParameterizedTest
    @EnumSource
    void backgroundCheck_opensOnlySettledTables_untilTheLongestStartIsOver(SchemaState found) {
        OneDatabase database = database(found);

        database.retry();
        assertThat(tries.getAndSet(0)).isEqualTo(found == SchemaState.SETTLED ? 1 : 0);

        now.set(Databases.STARTUP_TIMEOUT.toNanos());
        database.retry();
        assertThat(tries).hasValue(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "UNREACHABLE"})
    void problemThatNoMigrationFixes_failsTheDeployment(SchemaState found) {
        assertThat(database(found).problems()).singleElement().asString().contains("try 1");
    }

    @Test
    void unboundDatasource_isNotOpenForQueries() {
        Datasources datasources =
                new Datasources(List.of(DatasourceName.DEFAULT), (name, peers) -> database(SchemaState.UNBOUND));

        assertThat(datasources.areOpenForQueries()).isFalse();
        assertThat(lookups).hasValue(0);
    }
}
