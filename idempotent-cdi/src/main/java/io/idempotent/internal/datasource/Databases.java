// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.datasource;

import java.time.Duration;
import java.util.List;

import io.idempotent.IdempotencyRecords;
import io.idempotent.internal.background.Background;
import io.idempotent.internal.database.LazyDatabase;
import io.idempotent.internal.database.OpenDatabase;
import io.idempotent.internal.monitoring.StoreStatus;
import io.idempotent.internal.settings.Problem;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Monitoring;

/** The application's databases. Each is a {@link LazyDatabase}; the two kinds differ in their startup policy and in how they are found. */
public sealed interface Databases extends AutoCloseable permits OneDatabase, DatabasePerTenant {
    /**
     * How long a startup may take that the server does not report, as in an EJB jar on Payara. A WAR reports it unless it excludes
     * {@code ServletStartup}, but can be minutes late: Payara Micro loads all its applications before it starts the first.
     */
    Duration STARTUP_TIMEOUT = Duration.ofMinutes(
            String.valueOf(Databases.class.getResource("Databases.class")).contains("/WEB-INF/") ? 30 : 1);

    /** What fails the deployment before the application's migrations have run. */
    List<Problem> problems();

    /** Starts reconciliation and the purge. */
    void startOn(Background background);

    /** What fails the deployment after the application's migrations have run. */
    List<Problem> applicationStarted();

    /** The database of the current call, opened now if need be. */
    OpenDatabase current();

    /** The store of durable operations. */
    IdempotencyStore store();

    IdempotencyRecords records();

    StoreStatus status();

    /** Without asking a database. */
    List<Monitoring.InDoubt> inDoubtAtLastRound();

    /** From now on no reconciler is called. */
    @Override
    void close();
}
