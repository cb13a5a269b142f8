// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.DryRun;
import io.idempotent.internal.store.sql.Insertion;
import io.idempotent.internal.store.sql.MarkerRow;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.internal.store.sql.admin.FailedCalls;
import io.idempotent.internal.store.sql.admin.RecordRow;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.Text;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;

import static io.idempotent.internal.store.sql.schema.Probe.SHORT;

/**
 * Runs every shared statement, a reservation and a claim once, with parameters of the types that real calls use. That
 * reveals problems that parsing does not: missing privileges, values that the driver cannot bind, and errors in
 * statements that a driver sends only when they are executed. The check changes only its own rows, in transactions that
 * are rolled back.
 */
public final class StatementCheck {
    /** An id that matches no row, because ids begin at 1. */
    private static final long NO_ROW = 0;

    /** A time in the far future, so that a query for the rows after it finds none. */
    private static final long NEVER = Long.MAX_VALUE / 2;

    private static final Bytes RESULT = Bytes.of(new byte[] {0, 0});
    private static final Text NOTE = Row.text("probe", Row.SERIES_LENGTH);
    private static final Optional<Object> NULL = Optional.empty();

    private final SqlDatabase database;
    private final Dialect dialect;

    /** Creates a check for a database that already has the library's tables. */
    public StatementCheck(SqlDatabase database) {
        this.database = database;
        this.dialect = database.dialect();
    }

    /**
     * Runs the statements, and rolls their changes back.
     *
     * @throws Exception the first failure; an {@link SQLException} names the step, and has the state and code of the
     *     database's error
     */
    public void run() throws Exception {
        DryRun.rolledBack(database, session -> {
            for (Sql statement : dialect.statements()) {
                if (statement instanceof Enum<?> shared) {
                    runStep(shared.name(), () -> send(session, statement));
                }
            }
            runStep("FAILED_RECORDS", () -> send(session, withoutRows(FailedCalls.FIRST_PAGE)));
            runStep("reservation", () -> reserve(session));
            return true;
        });
        DryRun.rolledBack(
                database,
                any -> database.inCallersTransaction(session -> {
                    runStep("claim", () -> claim(session));
                    return true;
                }));
    }

    private interface Step {
        void run() throws SQLException;
    }

    private static void runStep(String name, Step step) throws SQLException {
        try {
            step.run();
        } catch (SQLException failure) {
            throw new SQLException(
                    name + ": " + failure.getMessage(), failure.getSQLState(), failure.getErrorCode(), failure);
        }
    }

    /**
     * Reserves a key, renews its lease, and reads its record. It renews twice, because the first renewal inserts a
     * lease row and the second one updates it.
     */
    private void reserve(Session session) throws SQLException {
        Reservation call = Probe.reservation();
        require(dialect.reserve(session, Probe.values(call)) instanceof Insertion.Inserted);
        FencingToken fence = dialect.read(session, call.digest()).orElseThrow().fence();
        Hold hold = new Hold(call.digest(), call.fingerprint(), call.owner(), OptionalLong.of(fence.number()));
        for (int i = 0; i < 2; i++) {
            require(dialect.renew(session, List.of(new Renewal(hold, SHORT))).get(hold.owner())
                    == Renewal.Answer.CONFIRMED);
        }
        require(session.first(AdminStatement.RECORD, RecordRow::read, fence.parameters())
                .isPresent());
        dialect.isLockedByCall(session, call.digest());
    }

    private void claim(Session session) throws SQLException {
        Reservation call = Probe.reservation();
        require(
                throwIfSqlError(dialect.claim(session, new Claim(call, Completion.FREE, true, () -> {})))
                        instanceof Acquisition.Acquired);
        require(dialect.completeClaim(session, call.hold(), samples(call)));
        require(dialect.read(session, call.digest()).flatMap(Row::outcome).equals(Optional.of(RESULT)));
        List<Acquisition> batch = dialect.claimAll(
                session,
                List.of(
                        new Claim(call, Completion.FREE, true, () -> {}),
                        new Claim(Probe.reservation(), Completion.FREE, true, () -> {})));
        require(throwIfSqlError(batch.get(0)) instanceof Acquisition.Succeeded
                && throwIfSqlError(batch.get(1)) instanceof Acquisition.Acquired);
    }

    /**
     * Returns the reply, or throws the database error that it contains. The caller needs that error to decide whether
     * another try can succeed.
     */
    private static Acquisition throwIfSqlError(Acquisition reply) throws SQLException {
        if (reply instanceof Acquisition.Refused refused
                && refused.cause().orElse(null) instanceof SQLException error) {
            throw error;
        }
        return reply;
    }

    private static void require(boolean hadItsEffect) throws SQLException {
        if (!hadItsEffect) {
            throw new SQLException("a statement did not have its effect, or the driver miscounts the changed rows");
        }
    }

    private void send(Session session, Sql statement) throws SQLException {
        Parameters values = samples(Probe.reservation());
        if (statement.template().startsWith("SELECT")) {
            session.find(statement, row -> true, values.and("state", State.IN_DOUBT));
        } else if (statement == SqlStatement.COMPLETE || statement == AdminStatement.ERASE) {
            session.update(statement, values.and("result", NULL).and("failure", NULL));
        } else {
            session.update(statement, values);
        }
    }

    /**
     * Adds a condition that is always false to a query, which would otherwise read the whole table whatever its
     * parameters are.
     */
    private Sql withoutRows(Sql query) {
        return Sql.of(query.locks(), dialect.template(query).replaceFirst("WHERE ", "WHERE 1 = 0 AND "));
    }

    /**
     * Returns a sample value for every parameter of the shared statements. The values match no row except that of the
     * given test reservation.
     */
    private static Parameters samples(Reservation call) {
        return MarkerRow.of(call.owner())
                .and(Probe.values(call))
                .and("id", NO_ROW)
                .and("ids", List.of(NO_ROW, NO_ROW))
                .and("owner", call.owner())
                .and("attempt", 1)
                .and("asked", 0)
                .and("state", State.SUCCEEDED)
                .and("result", RESULT)
                .and("failure", NOTE)
                .and("note", NOTE)
                .and("series", NOTE)
                .and("count", 1)
                .and("reason", Doubt.FAILED)
                .and("delay", SHORT)
                .and("node_time", 0L)
                .and("max_retention", SqlStatement.MAX_RETENTION)
                .and("usable_until", NEVER)
                .and("outcome_kind", RecordRow.REJECTION)
                .and("gone_kind", RecordRow.GONE)
                .and("failure_kind", RecordRow.FAILURE)
                .and("after_time", NEVER)
                .and("after_id", NO_ROW)
                .and("limit", 1);
    }
}
