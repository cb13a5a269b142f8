// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import io.idempotent.IdempotencyRecord;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.support.types.NotThreadSafe;

/**
 * One search for the newest calls that have committed although they threw an exception, and for the claims that the
 * database committed before their method had ended.
 *
 * <p>An exception that {@code replayOn} lists is no failure, but only Java can tell that from its class. So the search
 * reads pages of a fixed size, and each query omits the expected exceptions that the earlier pages have shown.
 */
@NotThreadSafe
public final class FailedCalls {
    private static final int ROWS_PER_PAGE = 500;

    /** Limits the length of a query. Further expected exceptions are read, and dropped in Java. */
    private static final int MAX_OMITTED = 100;

    private static final String CANDIDATES = """
            SELECT {record}
            WHERE r.state = 'S' AND r.expires_at > {now}
              AND ((r.failure_note IS NOT NULL AND {lacks_outcome_kind} AND ({has_failure_kind} OR NOT ({is_expected})))
                   OR ({as_claimed} AND {has_gone_kind}))
              AND (r.handled_at < :after_time OR (r.handled_at = :after_time AND r.id < :after_id))
            ORDER BY r.handled_at DESC, r.id DESC {limit}""";

    /** The query of the first page, which can read the whole table. */
    public static final Sql FIRST_PAGE = query(0);

    private static final Parameters KINDS = Parameters.of("outcome_kind", RecordRow.REJECTION)
            .and("gone_kind", RecordRow.GONE)
            .and("failure_kind", RecordRow.FAILURE);

    /** An operation and the class of an exception, as their columns spell them. */
    private record Expected(String operation, String exception) {}

    private final SqlDatabase database;
    private final SqlInDoubtRecords rows;
    private final Function<RecordRow, IdempotencyRecord> shown;
    private final Set<Expected> omitted = new LinkedHashSet<>();

    FailedCalls(SqlDatabase database, SqlInDoubtRecords rows, Function<RecordRow, IdempotencyRecord> shown) {
        this.database = database;
        this.rows = rows;
        this.shown = shown;
    }

    List<IdempotencyRecord> newest(int most) throws Exception {
        List<IdempotencyRecord> failed = new ArrayList<>();
        KeysetPage<Optional<IdempotencyRecord>> page = new KeysetPage<>(List.of(), Long.MAX_VALUE, Long.MAX_VALUE);
        do {
            page = readPageAfter(page);
            page.rows().stream()
                    .flatMap(Optional::stream)
                    .filter(call -> call.failure().isPresent())
                    .limit(most - failed.size())
                    .forEach(failed::add);
        } while (failed.size() < most && page.rows().size() == ROWS_PER_PAGE);
        return List.copyOf(failed);
    }

    private KeysetPage<Optional<IdempotencyRecord>> readPageAfter(KeysetPage<Optional<IdempotencyRecord>> page)
            throws Exception {
        Sql query = query(omitted.size());
        Parameters filter = parameters();
        return database.inNewTransaction(
                session -> page.next(session, query, "handled_at", ROWS_PER_PAGE, rows.ifReadable(this::read), filter));
    }

    private IdempotencyRecord read(ResultSet row) throws SQLException {
        IdempotencyRecord call = shown.apply(RecordRow.read(row));
        String exception = row.getString("failure_note");
        boolean isExpected = exception != null
                && call.state() == IdempotencyRecord.State.SUCCEEDED
                && call.failure().isEmpty();
        if (isExpected && omitted.size() < MAX_OMITTED) {
            omitted.add(new Expected(row.getString("operation"), exception));
        }
        return call;
    }

    private static Sql query(int omitted) {
        StringBuilder isExpected = new StringBuilder("1 = 0");
        for (int index = 0; index < omitted; index++) {
            isExpected.append(" OR (r.operation = :" + Parameters.numbered("operation", index)
                    + " AND r.failure_note = :" + Parameters.numbered("exception", index) + ")");
        }
        return Sql.of(Sql.Locks.NONE, CANDIDATES.replace("{is_expected}", isExpected));
    }

    private Parameters parameters() {
        Parameters all = KINDS;
        int index = 0;
        for (Expected expected : omitted) {
            all = all.and(Parameters.numbered("operation", index), expected.operation())
                    .and(Parameters.numbered("exception", index), expected.exception());
            index++;
        }
        return all;
    }
}
