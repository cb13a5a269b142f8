// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.feature.tenant.TenantDatabase.Health;
import io.idempotent.internal.store.sql.admin.PacedPurge;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.background.NonOverlappingTask;

/**
 * Periodically maintains each tenant's database: it reconciles attempts whose outcome is unknown, and purges expired
 * records. A tenant is skipped while its previous run is still going on. Thread-safe.
 */
public final class TenantMaintenance {
    private final Tenants tenants;
    private final FanOut fanOut;
    private final LongSupplier ticker;

    /**
     * The databases in which reconciliation is running now, each with the time at which that run began, in nanoseconds.
     * A run that takes too long marks its database as down.
     */
    private final Map<TenantDatabase, Long> reconciling = new ConcurrentHashMap<>();

    private final Set<TenantDatabase> purging = ConcurrentHashMap.newKeySet();

    public TenantMaintenance(Tenants tenants, FanOut fanOut, LongSupplier ticker) {
        this.tenants = tenants;
        this.fanOut = fanOut;
        this.ticker = ticker;
    }

    /**
     * Schedules two periodic tasks for all tenants: reconciling attempts whose outcome is unknown, and purging expired
     * records. They repeat until the {@link Background} is closed.
     */
    public void startOn(Background background, Duration reconcileInterval) {
        fanOut.runIn(background.naming());
        background.repeat(
                "Reconciliation of the tenants", reconcileInterval, () -> reconcileAll(background.reconcilers()));
        background.repeatWhen(
                () -> !dueForPurge().isEmpty(), "Purge of the tenants", PacedPurge.STEP_INTERVAL, this::purgeAll);
    }

    private void reconcileAll(Executor reconcilers) throws InterruptedException {
        reconciling.forEach((database, since) -> {
            if (ticker.getAsLong() - since > FanOut.TIMEOUT.toNanos()) {
                database.failed(new TimeoutException("It does not respond in time"));
            }
        });
        List<TenantDatabase> idle = tenants.update().stream()
                .filter(database -> !reconciling.containsKey(database))
                .toList();
        fanOut.begin(idle, database -> {
            if (reconciling.putIfAbsent(database, ticker.getAsLong()) == null) {
                try {
                    reconcile(database, reconcilers);
                } finally {
                    reconciling.remove(database);
                }
            }
            return true;
        });
    }

    /**
     * Starts the application's reconcilers for one database's attempts whose outcome is unknown, and then scans the
     * database for expired leases. The reconcilers come first, because the query for their attempts also shows whether
     * the database responds.
     */
    private void reconcile(TenantDatabase database, Executor reconcilers) {
        OpenDatabase open;
        try {
            open = database.open();
            open.reconciliation().ask(reconcilers);
        } catch (Exception failure) {
            database.failed(failure);
            return;
        }
        database.responded();
        logFailure("The expired-lease scan", database, open.reconciliation()::endExpired);
    }

    private List<TenantDatabase> dueForPurge() {
        return tenants.known().stream()
                .filter(database -> database.health() == Health.UP && !purging.contains(database))
                .filter(database ->
                        database.ifOpen().filter(open -> open.purge().isDue()).isPresent())
                .toList();
    }

    private void purgeAll() throws InterruptedException {
        fanOut.begin(dueForPurge(), database -> {
            if (purging.add(database)) {
                try {
                    logFailure("The purge", database, database.open().purge()::step);
                } finally {
                    purging.remove(database);
                }
            }
            return true;
        });
    }

    private static void logFailure(String name, TenantDatabase database, NonOverlappingTask.Round round) {
        new NonOverlappingTask(name + " for " + database, round).begin(Runnable::run);
    }
}
