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

/**
 * Gives access to the application's databases, each of which is a {@link LazyDatabase}. The two implementations differ
 * in how they find their databases, and in what they do at startup.
 */
public sealed interface Databases extends AutoCloseable permits OneDatabase, DatabasePerTenant {
    /**
     * The time after which the application counts as started if the server never reports its start, as for an EJB jar
     * on Payara. A WAR gets longer: its start is reported unless it excludes {@code ServletStartup}, but that can take
     * minutes, because Payara Micro loads all its applications before it starts the first.
     */
    Duration STARTUP_TIMEOUT = Duration.ofMinutes(
            String.valueOf(Databases.class.getResource("Databases.class")).contains("/WEB-INF/") ? 30 : 1);

    /**
     * Returns the problems that fail the deployment and can be detected before the application's migrations have run.
     */
    List<Problem> problems();

    /** Starts reconciliation and the purge. */
    void startOn(Background background);

    /**
     * Notes that the application has started, so that its migrations have run, and returns the problems that now fail
     * the deployment.
     */
    List<Problem> applicationStarted();

    /** Returns the database of the current call, and opens it if necessary. */
    OpenDatabase current();

    /** Returns the store that durable operations use. */
    IdempotencyStore store();

    IdempotencyRecords records();

    StoreStatus status();

    /**
     * Returns the number of calls in doubt per operation, as the last reconciliation run counted them. It queries no
     * database.
     */
    List<Monitoring.InDoubt> inDoubtAtLastRound();

    /** Stops the background work in the databases. No reconciler is called after this. */
    @Override
    void close();
}
