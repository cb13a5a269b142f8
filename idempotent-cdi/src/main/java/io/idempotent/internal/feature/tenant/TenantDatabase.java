// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

import io.idempotent.internal.feature.datasource.database.LazyDatabase;
import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Opens one tenant's database on demand, and tracks whether it responds. A failure of this database never fails the
 * deployment. Thread-safe.
 */
final class TenantDatabase extends LazyDatabase {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private final Optional<String> tenant;
    private final Callable<OpenDatabase> opener;
    private final AtomicReference<Health> health = new AtomicReference<>(Health.UNKNOWN);
    private final AtomicBoolean wasCalled = new AtomicBoolean();
    private volatile boolean tookLong;

    enum Health {
        UNKNOWN,
        UP,
        DOWN
    }

    TenantDatabase(Optional<String> tenant, Callable<OpenDatabase> opener, LongSupplier ticker) {
        super(RETRY_INTERVAL, ticker);
        this.tenant = tenant;
        this.opener = opener;
    }

    Optional<String> tenant() {
        return tenant;
    }

    Health health() {
        return Objects.requireNonNull(health.get());
    }

    void tookLong(boolean lastTime) {
        tookLong = lastTime;
    }

    /** Returns whether the database is down and its last query was slow. */
    boolean hangs() {
        return tookLong && health() == Health.DOWN;
    }

    void recordCall() {
        if (!wasCalled.get()) {
            wasCalled.set(true);
        }
    }

    /** Returns whether a call has used this database since the last invocation of this method, and resets that flag. */
    boolean takeCalls() {
        return wasCalled.getAndSet(false);
    }

    @Override
    protected OpenDatabase connect() throws Exception {
        try {
            OpenDatabase database = opener.call();
            responded();
            return database;
        } catch (Exception failure) {
            failed(failure);
            throw failure;
        }
    }

    void responded() {
        if (health.getAndSet(Health.UP) == Health.DOWN) {
            LOG.log(System.Logger.Level.INFO, "The database of " + this + " can be used again.");
        }
    }

    /**
     * Marks the database as down, and logs the first failure of an outage. One case is ignored: the database for calls
     * without a tenant, if it was never opened and no call has used it. An application need not have such a database.
     */
    void failed(Exception failure) {
        boolean isNeeded = !isClosed() && (tenant.isPresent() || ifOpen().isPresent() || wasCalled.get());
        if (isNeeded && health.getAndSet(Health.DOWN) != Health.DOWN) {
            Problem problem = new Problem(
                    Message.TENANT_DATABASE_DOWN,
                    toString(),
                    "its database cannot be used: " + failure.getMessage()
                            + ". Its calls are rejected as unavailable, and the console misses its records. Other tenants"
                            + " are not affected, and the library keeps trying");
            Warnings.log(problem, failure);
        }
    }

    @Override
    public String toString() {
        return TenantContext.describe(tenant);
    }
}
