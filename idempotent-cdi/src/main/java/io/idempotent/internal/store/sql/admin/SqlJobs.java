// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import io.idempotent.IdempotencyRecord;
import io.idempotent.PeriodicJob;
import io.idempotent.PeriodicJob.State;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.value.schedule.FixedPeriod;
import io.idempotent.internal.value.schedule.Period;

/**
 * Reads the rows of periodic jobs. A job reuses one row for each key, so that row describes its last run. Thread-safe.
 */
public final class SqlJobs {
    public static final Comparator<PeriodicJob> URGENT_FIRST =
            Comparator.comparing(PeriodicJob::state).thenComparing(PeriodicJob::operation);

    /**
     * Lists the rows of one operation. Unlike the other statements for operators, it is not a constant of
     * {@link AdminStatement}. The startup checks may run every constant of that enum, and this query would slow them
     * down, because it can read the whole table.
     */
    private static final Sql OF_OPERATION = Sql.of(Locks.NONE, """
            SELECT r.result, {record} WHERE r.operation IN (:operation) ORDER BY r.expires_at, r.id {limit}""");

    /** How long the purge spares an expired row that duplicates may be waiting for. No commit takes that long. */
    private static final Duration WAITERS_MARGIN = Duration.ofMinutes(10);

    private final SqlDatabase database;
    private final Map<String, Operation> operations;

    SqlJobs(SqlDatabase database, Map<String, Operation> operations) {
        this.database = database;
        this.operations = operations;
    }

    List<PeriodicJob> list(int most, Function<RecordRow, IdempotencyRecord> shown) throws Exception {
        List<PeriodicJob> jobs = new ArrayList<>();
        List<Operation> periodic = operations.values().stream()
                .filter(operation -> operation.definition().hasPeriod())
                .toList();
        for (Operation operation : periodic) {
            Optional<Duration> period = length(operation.definition().period().orElseThrow());
            Parameters filter = Parameters.of("operation", database.spellings(operation.name()))
                    .and("limit", most);
            List<JobRow> rows = database
                    .inNewTransaction(session -> session.find(
                            OF_OPERATION, new SqlInDoubtRecords(database).ifReadable(JobRow::read), filter))
                    .stream()
                    .flatMap(Optional::stream)
                    .toList();
            rows.forEach(row -> jobs.add(row.job(period, shown.apply(row.record()))));
            if (rows.isEmpty()) {
                jobs.add(new PeriodicJob(
                        operation.name(),
                        period.orElse(Duration.ZERO),
                        State.UNKNOWN,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
            }
        }
        return jobs.stream().sorted(URGENT_FIRST).toList();
    }

    /** Returns the length of a period, or empty if the job follows its schedule. */
    private static Optional<Duration> length(Period period) {
        return period.fixed().map(FixedPeriod::length);
    }

    /**
     * Returns those of the expired rows that the purge may lock and delete, which excludes the recent rows of periodic
     * jobs. A job's row expires just before the job's next run. If the purge locked the row then, that run would
     * conclude that the job is already running elsewhere. Operators also need the row to see that a job has stopped.
     *
     * <p>A row with a short retention can expire during its commit, so it also stays for the duplicates that wait.
     */
    List<Long> purgeable(List<Long> expired) throws Exception {
        if (expired.isEmpty() || operations.keySet().stream().noneMatch(name -> isRetained(name, Duration.ZERO))) {
            return expired;
        }
        List<Optional<Long>> ids = database.inNewTransaction(session ->
                session.find(AdminStatement.EXPIRIES, this::readIdUnlessRetained, Parameters.of("ids", expired)));
        return ids.stream().flatMap(Optional::stream).toList();
    }

    private Optional<Long> readIdUnlessRetained(ResultSet row) throws SQLException {
        String operation = Row.string(row, "operation");
        Duration expiredFor = Duration.ofMillis(row.getLong("expired_for"));
        return isRetained(operation, expiredFor) ? Optional.empty() : Optional.of(row.getLong("id"));
    }

    private boolean isRetained(String name, Duration sinceExpiry) {
        Operation operation = operations.get(name);
        return operation != null && sinceExpiry.compareTo(margin(operation.definition())) < 0;
    }

    private static Duration margin(Definition definition) {
        return definition
                .period()
                .map(period -> SqlStatement.JOB_RETENTION.plus(length(period).orElse(Duration.ZERO)))
                .orElse(definition.mayExpireDuringWait() ? WAITERS_MARGIN : Duration.ZERO);
    }
}
