// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.time.Duration;
import java.util.List;

import io.idempotent.internal.feature.datasource.database.LazyDatabase;
import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.feature.datasource.database.QueriedDatabases;
import io.idempotent.internal.operator.StoreStatus;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Monitoring;

/**
 * Gives access to the databases behind one datasource, each of which is a {@link LazyDatabase}. The two implementations differ
 * in how they find their databases, and in what they do at startup.
 */
public sealed interface Databases extends AutoCloseable permits OneDatabase, DatabasePerTenant {
    /**
     * How long the library waits for the server to report that the application has started. After this time it assumes
     * the start, because some servers never report it, for example Payara for an EJB jar.
     *
     * <p>A WAR gets more time, because the library's {@code ServletStartup} reliably reports a WAR's start, unless the
     * application excludes that class. The report is worth waiting for, although it can take minutes: Payara Micro
     * loads all its applications before it starts the first.
     */
    Duration STARTUP_TIMEOUT = Duration.ofMinutes(
            String.valueOf(Databases.class.getResource("Databases.class")).contains("/WEB-INF/") ? 30 : 1);

    /**
     * Returns the problems that fail the deployment and can be detected before the application's migrations have run.
     */
    List<Problem> problems();

    /** Starts the background tasks that resolve attempts whose outcome is unknown, and that purge expired records. */
    void startOn(Background background);

    /**
     * Notes that the application has started, so that its migrations have run, and returns the problems that now fail
     * the deployment.
     */
    List<Problem> applicationStarted();

    /** Returns the database of the current call, and opens it if necessary. */
    OpenDatabase current();

    /** Returns the store for operations whose records are stored in the database. */
    IdempotencyStore store();

    QueriedDatabases queried();

    StoreStatus status();

    /**
     * Returns, per operation, the number of calls whose outcome is unknown. The numbers come from the last background
     * scan, so this method queries no database.
     */
    List<Monitoring.InDoubt> inDoubtAtLastRound();

    /** Stops the background work in the databases. No reconciler is called after this. */
    @Override
    void close();
}
