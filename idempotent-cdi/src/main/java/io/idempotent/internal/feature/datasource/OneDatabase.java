// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.internal.feature.datasource.database.LazyDatabase;
import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.feature.datasource.database.QueriedDatabases;
import io.idempotent.internal.operator.StoreStatus;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.PacedPurge;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.store.sql.schema.SchemaState;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.internal.support.settings.FailedChecksException;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.spi.Monitoring;
import org.jspecify.annotations.Nullable;

/**
 * Manages the only database of a datasource, and checks its tables only after the application's own migrations have run.
 * If the tables are already up to date, the check runs at once. Otherwise it runs when the application has started or
 * first uses the database, and is retried until it passes. Thread-safe.
 */
public final class OneDatabase extends LazyDatabase implements Databases {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    /**
     * How long the background check leaves a datasource alone that the server has yet to bind, unless the application
     * starts sooner. Payara creates the pool of a {@code @DataSourceDefinition} at its first lookup, and a second lookup
     * fails meanwhile. If the second lookup is the application's, the deployment fails. The timeout is short, because
     * readiness is down until then if the server never reports the start and no call arrives.
     */
    static final Duration BINDING_TIMEOUT = Duration.ofMinutes(1);

    private final DatasourceName name;
    private final Peers peers;
    private final Supplier<SchemaState> state;
    private final Function<Consumer<String>, Optional<SqlStore>> check;
    private final Function<SqlStore, OpenDatabase> factory;
    private final LongSupplier ticker;
    private final long createdAt;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile Optional<SqlStore> checked = Optional.empty();
    private volatile List<String> lastProblems = List.of();
    private volatile List<Problem> lastRejections = List.of();
    private volatile @Nullable Background background;
    private volatile boolean wasUnbound;
    private volatile boolean hasApplicationStarted;

    /** What the application's other datasources change for this one. */
    public interface Peers {
        /** Returns whether the application may start while this database is down, to serve the calls of the others. */
        boolean tolerateOutage();

        /** Returns whether another datasource leads to the same tables, and reconciles their records. */
        boolean reconcileInstead();
    }

    /**
     * Creates the instance without accessing the database.
     *
     * @param check creates or validates the tables as configured, and returns the store. If it returns empty, it passes
     *     the reasons to the consumer that it was given
     */
    public OneDatabase(
            DatasourceName name,
            Peers peers,
            Supplier<SchemaState> state,
            Function<Consumer<String>, Optional<SqlStore>> check,
            Function<SqlStore, OpenDatabase> factory,
            LongSupplier ticker) {
        // After a failure to open the database, let the next call try again without a delay. That call may arrive right
        // after the application's migration has created the missing tables.
        super(Duration.ZERO, ticker);
        this.name = name;
        this.peers = peers;
        this.state = () -> {
            SchemaState found = state.get();
            return found == SchemaState.UNREACHABLE && !peers.tolerateOutage() ? SchemaState.UNKNOWN : found;
        };
        this.check = check;
        this.factory = factory;
        this.ticker = ticker;
        this.createdAt = ticker.getAsLong();
    }

    @Override
    public List<Problem> problems() {
        SchemaState found = state.get();
        wasUnbound = found == SchemaState.UNBOUND;
        // A problem that no migration fixes, such as a wrong datasource, must fail the deployment.
        boolean checksNow = found == SchemaState.SETTLED || found == SchemaState.UNKNOWN;
        try {
            return checksNow ? datasourceProblems(check()) : List.of();
        } catch (FailedChecksException rejected) {
            return rejected.problems();
        }
    }

    private List<String> check() {
        List<String> problems = new ArrayList<>();
        checked = checked.or(() -> check.apply(problems::add));
        lastProblems = problems;
        return problems;
    }

    @Override
    protected OpenDatabase connect() {
        List<String> problems = check();
        OpenDatabase open = checked.map(factory)
                .orElseThrow(() ->
                        new IllegalStateException(failedChecksProblem(problems).toString()));
        Background scheduler = Objects.requireNonNull(background);
        scheduler.repeatWhen(open.purge()::isDue, "A purge", PacedPurge.STEP_INTERVAL, open.purge()::step);
        open.reconciliation().startOn(scheduler, () -> !peers.reconcileInstead());
        if (!logged.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "The database of " + name.place() + " has passed its checks.");
        }
        return open;
    }

    @Override
    public void startOn(Background scheduler) {
        background = scheduler;
        if (checked.isEmpty() || !tryOpening().isEmpty()) {
            scheduler.repeatWhile(
                    () -> ifOpen().isEmpty() && !isClosed(),
                    "The deferred database check",
                    RETRY_INTERVAL,
                    this::retry);
        }
    }

    /**
     * Opens the database now that the application has started, and returns the problems that fail the deployment.
     * Missing tables are only logged, because a migration may still be running in another thread or process. So is an outage that the {@link Peers} tolerate.
     */
    @Override
    public List<Problem> applicationStarted() {
        List<String> problems = tryOpening();
        // Set this only now, so that the background check does not look the datasource up during the first lookup.
        hasApplicationStarted = true;
        if (problems.isEmpty()) {
            return List.of();
        }
        SchemaState found = state.get();
        if (found == SchemaState.MISSING || found == SchemaState.UNREACHABLE) {
            log(found == SchemaState.MISSING ? missingTablesProblem(problems) : failedChecksProblem(problems));
            return List.of();
        }
        // The database could not be opened, but its tables are not reported as missing now. A migration may have
        // created them just after that failure, so try to open the database once more.
        List<String> remaining = tryOpening();
        return lastRejections.isEmpty() ? datasourceProblems(remaining) : lastRejections;
    }

    void retry() {
        if (wasUnbound && isStarting(BINDING_TIMEOUT)) {
            return;
        }
        if (isStarting(STARTUP_TIMEOUT)) {
            // The application is still starting, so failures are not logged here; applicationStarted() reports them.
            // In any other state, opening the database could change tables that the application is migrating.
            if (state.get() == SchemaState.SETTLED) {
                tryOpening();
            }
            return;
        }
        boolean wasMissing = state.get() == SchemaState.MISSING;
        List<String> problems = tryOpening();
        // Log nothing if the library's tables appeared while this method tried to open the database. The problems may
        // only mean that the tables were still missing, and the next try shows whether they remain.
        if (!problems.isEmpty() && wasMissing == (state.get() == SchemaState.MISSING)) {
            log(wasMissing ? missingTablesProblem(problems) : failedChecksProblem(problems));
        }
    }

    private boolean isStarting(Duration timeout) {
        return !hasApplicationStarted && ticker.getAsLong() - createdAt < timeout.toNanos();
    }

    /**
     * Opens the database, and returns the problems that prevented it, or an empty list. Unlike a call, it waits without
     * a timeout if another thread is migrating the database.
     */
    private List<String> tryOpening() {
        try {
            lastRejections = List.of();
            open(Duration.ofNanos(Long.MAX_VALUE));
            return List.of();
        } catch (FailedChecksException rejected) {
            lastRejections = rejected.problems();
            return List.of(String.valueOf(rejected.getMessage()));
        } catch (Exception failure) {
            List<String> problems = lastProblems;
            return problems.isEmpty() ? List.of(failure.getMessage() + ": " + failure.getCause()) : problems;
        }
    }

    @Override
    public OpenDatabase current() {
        return openOrReject();
    }

    @Override
    public QueriedDatabases queried() {
        return QueriedDatabases.of(() -> current().records());
    }

    /**
     * Returns a status that reports the database as down until it is open. The status never opens the database, because
     * a health check must not create the tables before the application's migrations have run.
     */
    @Override
    public StoreStatus status() {
        return () -> SqlAdmin.of(ifOpen().orElseThrow(
                                () -> new IllegalStateException("The database has not passed its startup checks yet"))
                        .sql())
                .doubts()
                .operations();
    }

    @Override
    public List<Monitoring.InDoubt> inDoubtAtLastRound() {
        return ifOpen().map(open -> open.reconciliation().inDoubt()).orElse(List.of());
    }

    /**
     * Logs a problem while the database is not open, once per message number. The text is not compared, because a
     * driver's message can differ at each try.
     */
    private void log(Problem problem) {
        if (ifOpen().isEmpty() && logged.add(problem.id())) {
            LOG.log(System.Logger.Level.ERROR, problem.toString());
        }
    }

    private List<Problem> datasourceProblems(List<String> problems) {
        return problems.stream()
                .map(text -> new Problem(Message.UNUSABLE_DATASOURCE, name.place(), text))
                .toList();
    }

    private Problem missingTablesProblem(List<String> problems) {
        return name.concerning(new Problem(
                Message.MISSING_TABLES,
                "idempotent.schema",
                "the application has started, but tables of the library are missing. Until they exist, calls that need them are"
                        + " rejected as unavailable" + readiness()
                        + ". Add the library's DDL scripts to your migrations, or set"
                        + " idempotent.schema=create for a user who may create tables. If the application has run"
                        + " before, first check the datasource, schema and prefix, because new tables lack its records."
                        + " "
                        + String.join("; ", problems)));
    }

    private String readiness() {
        return peers.tolerateOutage() ? "" : " and readiness is down";
    }

    private Problem failedChecksProblem(List<String> problems) {
        return new Problem(
                Message.DATABASE_CHECKS_FAILED,
                name.place(),
                "the database has not passed its startup checks. Until it does, calls that need it are rejected as unavailable"
                        + readiness() + ". " + String.join("; ", problems));
    }
}
