// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.idempotent.DocumentNumbers;
import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.feature.reconcile.ReconciliationJob;
import io.idempotent.internal.operator.OperatorRecords;
import io.idempotent.internal.protocol.EventPublisher;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.KnownOperations;
import io.idempotent.internal.store.sql.admin.PacedPurge;
import io.idempotent.internal.store.sql.admin.Purge;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reconciler;
import org.jspecify.annotations.Nullable;

/** Builds an {@link OpenDatabase} on tables that have passed their checks. Thread-safe. */
public final class DatabaseFactory {
    /**
     * Expired records are purged once in this many runs of the job that recovers abandoned attempts. The number is not
     * configurable: expired records do no harm, so the purge is the less urgent task.
     */
    private static final int ROUNDS_PER_PURGE = 6;

    private final Settings settings;
    private final Optional<BiFunction<SqlStore, Digest, IdempotencyStore>> withRedis;
    private final boolean needsIdentity;
    private final List<Consumer<SqlStore>> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable Deployed deployed;

    private record Deployed(KnownOperations known, Map<String, Operation> reconciled, EventPublisher events) {}

    public DatabaseFactory(
            Settings settings,
            Optional<BiFunction<SqlStore, Digest, IdempotencyStore>> withRedis,
            boolean isPerTenant) {
        this.settings = settings;
        this.withRedis = withRedis;
        this.needsIdentity = isPerTenant || withRedis.isPresent();
    }

    /**
     * Adds a listener that is called with each database's store before its first use. Add listeners before
     * {@link #serve} is called.
     */
    public void whenOpen(Consumer<SqlStore> listener) {
        listeners.add(listener);
    }

    /**
     * Supplies the application's operations, and must be called before a database is opened. The constructor cannot
     * take them, because the operations need their store first. The maps are not copied, because operations can be
     * added later.
     *
     * @param known all operations
     * @param reconciled the operations whose abandoned attempts go to a reconciler, which finds out whether they took
     *     effect
     */
    public void serve(KnownOperations known, Map<String, Operation> reconciled, EventPublisher events) {
        deployed = new Deployed(known, reconciled, events);
    }

    public OpenDatabase create(SqlStore sql, Supplier<Optional<String>> tenant, Reconciler reconciler) {
        Deployed application = Objects.requireNonNull(deployed);
        EventPublisher events = application.events();
        Optional<Digest> identity = needsIdentity ? Optional.of(SqlAdmin.of(sql).identity()) : Optional.empty();
        listeners.forEach(listener -> listener.accept(sql));
        IdempotencyStore durable = withRedis
                .map(tiered -> tiered.apply(sql, identity.orElseThrow()))
                .orElse(sql);
        Purge purge = SqlAdmin.of(sql).purge().sparingJobs(application.known().byName());
        DocumentNumbers numbers = SqlAdmin.of(sql).numbers(tenant, settings.numberBlock());
        OperatorRecords records = SqlAdmin.of(sql)
                .records(
                        durable, application.known(), events, settings.records().showsKeys());
        ReconciliationJob reconciliation = new ReconciliationJob(
                SqlAdmin.of(sql).doubts(), application.reconciled(), reconciler, events, settings.reconcile());
        PacedPurge pacedPurge = PacedPurge.of(purge, purgeInterval(), sql::acquiredKeys);
        return new OpenDatabase(sql, durable, identity, numbers, records, reconciliation, pacedPurge);
    }

    private Duration purgeInterval() {
        return settings.reconcile().interval().multipliedBy(ROUNDS_PER_PURGE);
    }
}
