// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.feature.datasource.database.QueriedDatabases;
import io.idempotent.internal.feature.tenant.TenantDatabase.Health;
import io.idempotent.internal.operator.StoreStatus;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Monitoring.State;

/**
 * Queries the databases of all tenants on behalf of operators. A database that is down is left out of the results, and
 * is reflected in {@link #state}. Thread-safe.
 */
public final class TenantOverview implements StoreStatus, QueriedDatabases {
    /**
     * The timeout for an operator's action in one database. It is long because the action may wait for a connection,
     * and then for several statements.
     */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(1);

    /**
     * Sorts the databases of named tenants before the database for calls without a tenant. The order matters if several
     * of them are the same physical database, because only the first is then queried. A named tenant is the safer
     * choice: without a tenant, the datasource may hand out a pooled connection that still points to the database of
     * the tenant that used it last.
     */
    private static final Comparator<TenantDatabase> TENANTS_FIRST = Comparator.comparing(
                    (TenantDatabase database) -> database.tenant().isEmpty())
            .thenComparing(TenantDatabase::toString);

    private final Tenants tenants;
    private final FanOut fanOut;
    private final LongSupplier ticker;

    public TenantOverview(Tenants tenants, FanOut fanOut, LongSupplier ticker) {
        this.tenants = tenants;
        this.fanOut = fanOut;
        this.ticker = ticker;
    }

    /** A query that runs in one tenant's database. */
    @FunctionalInterface
    private interface Query<T> {
        T in(Optional<String> tenant, OpenDatabase database) throws Exception;
    }

    /**
     * Returns the combined health of the tenants' databases as the last background run found it, so that a readiness
     * probe does not wait for any database. The databases are queried only if no health is known yet.
     */
    @Override
    public State state() {
        if (!isAny(Health.UP) && !isAny(Health.DOWN)) {
            try {
                queryAll((tenant, database) -> List.of());
            } catch (IdempotencyException none) {
                return State.DOWN;
            }
        }
        if (!isAny(Health.DOWN) && !tenants.isListMissing()) {
            return State.UP;
        }
        return isAny(Health.UP) ? State.DEGRADED : State.DOWN;
    }

    /**
     * Returns false if the background runs find all databases down, and none has responded to any other statement within
     * the given time. This method queries no database.
     */
    public boolean isAnyReachable(Duration time) {
        return !areAllDown()
                || tenants.known().stream()
                        .flatMap(database -> database.ifOpen().stream())
                        .anyMatch(open -> open.sql().database().hasRespondedWithin(time));
    }

    @Override
    public boolean areAllUp() {
        return state() == State.UP;
    }

    @Override
    public <T> List<T> fromAll(Step<List<T>> query) {
        return queryAll((tenant, database) -> query.apply(tenant, database.records()));
    }

    private boolean areAllDown() {
        return !isAny(Health.UP) && (isAny(Health.DOWN) || tenants.isListMissing());
    }

    private boolean isAny(Health health) {
        return tenants.known().stream().anyMatch(database -> database.health() == health);
    }

    @Override
    public List<InDoubt> inDoubt() {
        return StoreStatus.sum(
                queryAll((tenant, database) ->
                                SqlAdmin.of(database.sql()).doubts().operations())
                        .stream());
    }

    /**
     * Returns, per operation, the number of calls whose outcome is unknown. The numbers come from the last background
     * scan, so this method queries no database.
     */
    public List<InDoubt> inDoubtAtLastRound() {
        Map<Digest, OpenDatabase> distinct = new HashMap<>();
        tenants.known().stream()
                .sorted(TENANTS_FIRST)
                .flatMap(database -> database.ifOpen().stream())
                .forEach(database -> distinct.putIfAbsent(database.identity().orElseThrow(), database));
        return StoreStatus.sum(
                distinct.values().stream().flatMap(database -> database.reconciliation().inDoubt().stream()));
    }

    /**
     * Runs a query in each database that is not known to be down, and concatenates the results. A database that several
     * tenants share is queried only once.
     *
     * @throws IdempotencyException if there are tenants, and no database responds
     */
    private <T> List<T> queryAll(Query<List<T>> query) {
        List<TenantDatabase> databases = listDatabases().stream()
                .filter(database -> database.health() != Health.DOWN)
                .sorted(TENANTS_FIRST)
                .toList();
        Set<Digest> asked = ConcurrentHashMap.newKeySet();
        List<T> all = new ArrayList<>();
        try {
            Map<TenantDatabase, Future<List<T>>> begun = fanOut.begin(databases, database -> {
                OpenDatabase open = database.open();
                return asked.add(open.identity().orElseThrow()) ? query.in(database.tenant(), open) : List.of();
            });
            long deadline = ticker.getAsLong() + FanOut.TIMEOUT.toNanos();
            for (Map.Entry<TenantDatabase, Future<List<T>>> one : begun.entrySet()) {
                all.addAll(awaitRows(one.getKey(), one.getValue(), Duration.ofNanos(deadline - ticker.getAsLong())));
            }
        } catch (InterruptedException interrupted) {
            throw unavailable(interrupted);
        }
        if (areAllDown()) {
            throw unavailable(new IllegalStateException("No tenant's database responds; the log has the reasons"));
        }
        return all;
    }

    private static <T> List<T> awaitRows(TenantDatabase database, Future<List<T>> query, Duration timeout)
            throws InterruptedException {
        try {
            return FanOut.result(query, timeout);
        } catch (InterruptedException interrupted) {
            throw interrupted;
        } catch (Exception failure) {
            database.failed(failure);
            return List.of();
        }
    }

    private List<TenantDatabase> listDatabases() {
        try {
            return fanOut.call(tenants::addListed, FanOut.TIMEOUT);
        } catch (TimeoutException hangs) {
            tenants.listFailed(hangs);
            return tenants.known();
        } catch (Exception failure) {
            throw unavailable(failure);
        }
    }

    @Override
    public <T> Optional<T> inOne(Optional<String> tenant, Step<Optional<T>> step) {
        Optional<TenantDatabase> found = tenants.known(tenant)
                .or(() -> listDatabases().stream()
                        .filter(database -> database.tenant().equals(tenant))
                        .findFirst());
        if (found.isEmpty()) {
            if (tenants.isListMissing()) {
                throw unavailable(new IllegalStateException("The tenants cannot be listed"));
            }
            return Optional.empty();
        }
        try {
            OpenDatabase database = openDatabase(found.get());
            return fanOut.call(() -> step.apply(tenant, database.records()), STEP_TIMEOUT);
        } catch (RuntimeException ofTheStep) {
            throw ofTheStep;
        } catch (Exception failure) {
            throw unavailable(failure);
        }
    }

    private OpenDatabase openDatabase(TenantDatabase database) {
        try {
            return fanOut.call(database::open, STEP_TIMEOUT);
        } catch (Exception failure) {
            throw unavailable(failure);
        }
    }

    private static IdempotencyException unavailable(Exception cause) {
        if (cause instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        return IdempotencyException.of(
                Refusal.UNAVAILABLE, "records", "the database is unavailable; read the record again.", cause);
    }
}
