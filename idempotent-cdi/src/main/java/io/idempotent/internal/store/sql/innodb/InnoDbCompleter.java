// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import io.idempotent.internal.store.sql.ClaimDialect;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;

/**
 * Writes the outcomes of all items of a batch with one statement per chunk, provided that the database has rolled no
 * item back.
 *
 * <p>Either of two checks proves that nothing was rolled back. The first is that a savepoint from before the first item
 * still exists; but DDL in an item removes the savepoint, too. The second is that the session's rollback counter is
 * unchanged; but a failed statement increases the counter, too. The counter is checked only if the savepoint is gone.
 *
 * @param rollbacks the session's rollback counter before the first item
 */
record InnoDbCompleter(InnoDbSavepoint savepoint, long rollbacks) implements ClaimDialect.Completer {
    static final Sql SAME_RESULT = completion(":result");

    /**
     * Completes rows that each have a different result. The results are sent in hex, because MySQL prepares the
     * arguments of ELT as text.
     */
    static final Sql OWN_RESULTS = completion("UNHEX(ELT(FIELD(id, :ids), :results))");

    /**
     * Builds the update that writes the outcomes of a chunk of rows. The rows were inserted with a slightly longer
     * retention than needed ({@code RetentionMargin}). If the batch ends within that extra time, the expiry keeps its
     * value, so its index is not written.
     */
    private static Sql completion(String result) {
        return Sql.of(
                Locks.SEVERAL,
                "UPDATE " + InnoDbDialect.TABLE + " SET result = " + result
                        + ", handled_at = {present}, expires_at = GREATEST(expires_at, {present} + :retention)"
                        + InnoDbDialect.OWN_ROWS);
    }

    /**
     * Sets a savepoint and reads the session's rollback counter before the first item of a batch, so that a rollback
     * during the batch can be detected. Returns empty if the server does not count rollbacks.
     */
    static Optional<ClaimDialect.Completer> begin(Session session) throws SQLException {
        Optional<Long> rollbacks = countRollbacks(session.connection());
        if (rollbacks.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new InnoDbCompleter(InnoDbSavepoint.set(session), rollbacks.get()));
    }

    @Override
    public boolean complete(Session session, Map<Hold, Completion> completions) throws SQLException {
        if (!savepoint.release(session) && !countRollbacks(session.connection()).equals(Optional.of(rollbacks))) {
            return false;
        }
        var byRetention = completions.entrySet().stream()
                .collect(Collectors.groupingBy(item -> item.getValue().retention()));
        for (var items : byRetention.values()) {
            for (var chunk : StandardDialect.chunks(items)) {
                if (update(session, chunk) != chunk.size()) {
                    return false;
                }
            }
        }
        return true;
    }

    private static int update(Session session, List<Map.Entry<Hold, Completion>> chunk) throws SQLException {
        List<Bytes> results = chunk.stream()
                .map(item -> item.getValue().outcome().orElseThrow())
                .toList();
        Parameters rows = InnoDbDialect.ownRows(
                        session, chunk.stream().map(Map.Entry::getKey).toList())
                .and("retention", chunk.get(0).getValue().retention());
        return results.stream().allMatch(results.get(0)::equals)
                ? session.update(SAME_RESULT, rows.and("result", results.get(0)))
                : session.update(
                        OWN_RESULTS,
                        rows.and("results", results.stream().map(Bytes::hex).toList()));
    }

    private static Optional<Long> countRollbacks(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet status = statement.executeQuery("SHOW SESSION STATUS LIKE 'Handler_rollback'")) {
            return status.next() ? Optional.of(status.getLong(2)) : Optional.empty();
        }
    }
}
