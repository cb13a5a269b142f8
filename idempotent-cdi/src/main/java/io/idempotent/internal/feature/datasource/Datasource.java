// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Monitoring.State;

/**
 * One of the application's {@link Datasources}. It remembers whether its database responds, and which database that
 * is, so that nobody has to wait for a database to learn either. Thread-safe.
 */
public final class Datasource {
    /** A database counts as down if a probe has waited for it this long, which exceeds the statement timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final DatasourceName name;
    private final Databases databases;
    private volatile Optional<SqlStore> tables = Optional.empty();
    private volatile Optional<Digest> identity = Optional.empty();
    private volatile boolean responded;
    private volatile Probe last = new Probe(CompletableFuture.completedFuture(true), 0);

    private record Probe(Future<?> end, long beganAt) {}

    Datasource(DatasourceName name, Databases databases) {
        this.name = name;
        this.databases = databases;
    }

    public DatasourceName name() {
        return name;
    }

    public Databases databases() {
        return databases;
    }

    /** Returns the store on the database's tables, once they have passed their startup checks. */
    public Optional<SqlStore> tables() {
        return tables;
    }

    void opened(SqlStore sql) {
        tables = Optional.of(sql);
        responded = true;
    }

    /** Returns whether the database is open, and has responded to the last probe. */
    public boolean isUp() {
        Probe probe = last;
        return responded && (probe.end().isDone() || System.nanoTime() - probe.beganAt() < TIMEOUT.toNanos());
    }

    boolean hasRespondedWithin(Duration time) {
        return tables.filter(sql -> sql.database().hasRespondedWithin(time)).isPresent();
    }

    /**
     * Returns whether this node reaches the database, or that of any tenant. A probe can fail because the pool is busy, so
     * any other statement that has succeeded within the given time counts, too.
     */
    boolean isReachable(Duration time) {
        return databases instanceof DatabasePerTenant tenants
                ? tenants.status().isAnyReachable(time)
                : isUp() || hasRespondedWithin(time);
    }

    /**
     * Starts to check whether the database responds, unless the previous check is still running.
     *
     * @param afterwards runs on the probe's thread, after the check
     */
    synchronized Future<?> probe(Executor threads, Runnable afterwards) {
        if (last.end().isDone()
                && databases instanceof OneDatabase one
                && one.ifOpen().isPresent()) {
            last = new Probe(CompletableFuture.runAsync(() -> check(afterwards), threads), System.nanoTime());
        }
        return last.end();
    }

    private void check(Runnable afterwards) {
        responded = databases.status().state() == State.UP;
        afterwards.run();
    }

    /** Reads the identity of the database, unless it is known. After a failure, the next probe tries again. */
    void identify() {
        try {
            if (identity.isEmpty() && isUp()) {
                identity = tables.map(sql -> SqlAdmin.of(sql).identity());
            }
        } catch (IllegalStateException failure) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "The database of " + name.place() + " is unknown", failure);
        }
    }

    /** Returns whether both datasources are known to lead to the same tables. */
    public boolean sharesTablesWith(Datasource other) {
        return equals(other) || (identity.isPresent() && identity.equals(other.identity));
    }

    /** Returns whether the datasources are known to lead to different tables. */
    public boolean differsFrom(Datasource other) {
        return identity.isPresent() && other.identity.isPresent() && !identity.equals(other.identity);
    }
}
