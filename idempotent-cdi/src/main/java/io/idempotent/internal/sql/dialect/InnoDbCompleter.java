// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import io.idempotent.internal.sql.Dialect;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.Session;
import io.idempotent.internal.sql.Sql;
import io.idempotent.internal.sql.Sql.Locks;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;

/**
 * Completes a batch with one statement for each chunk, if no item was rolled back. A savepoint usually proves that. If
 * DDL has removed the savepoint, the session's count of rollbacks must be unchanged. It counts failed statements, too.
 *
 * @param rollbacks that count before the first item
 */
record InnoDbCompleter(String savepoint, long rollbacks) implements Dialect.Completer {
    /**
     * The results are sent in hex, since MySQL prepares the arguments of ELT as text. Within the retention margin the
     * expiry stays, and so does its index.
     */
    static final Sql COMPLETE = Sql.of(
            Locks.SEVERAL,
            "UPDATE " + InnoDbDialect.TABLE + " SET result = UNHEX(ELT(FIELD(id, :ids), :results)),"
                    + " handled_at = {present}, expires_at = GREATEST(expires_at, {present} + :retention)"
                    + InnoDbDialect.OWN_ROWS);

    private static final int NO_SUCH_SAVEPOINT = 1305;

    /** Counts the batches that are begun in one transaction, since an item may run another batch. */
    private static final String BATCHES = InnoDbCompleter.class.getName();

    /** Returns empty if the server does not count rollbacks. */
    static Optional<Dialect.Completer> begin(Session session) throws SQLException {
        Optional<Long> rollbacks = countRollbacks(session.connection());
        if (rollbacks.isEmpty()) {
            return Optional.empty();
        }
        int number = session.resource(BATCHES, Integer.class).orElse(0) + 1;
        session.putResource(BATCHES, number);
        String savepoint = "idempotent_batch_" + number;
        StandardDialect.execute(session.connection(), "SAVEPOINT " + savepoint);
        return Optional.of(new InnoDbCompleter(savepoint, rollbacks.get()));
    }

    @Override
    public boolean complete(Session session, Map<Hold, Completion> completions) throws SQLException {
        if (mayHaveRolledBack(session.connection())) {
            return false;
        }
        var byRetention = completions.entrySet().stream()
                .collect(Collectors.groupingBy(item -> item.getValue().retention()));
        for (var items : byRetention.values()) {
            for (var chunk : StandardDialect.chunks(items)) {
                if (session.update(COMPLETE, parameters(session, chunk)) != chunk.size()) {
                    return false;
                }
            }
        }
        return true;
    }

    private static Parameters parameters(Session session, List<Map.Entry<Hold, Completion>> chunk) {
        List<String> results = chunk.stream()
                .map(item -> item.getValue().outcome().orElseThrow().hex())
                .toList();
        return InnoDbDialect.ownRows(
                        session, chunk.stream().map(Map.Entry::getKey).toList())
                .and("results", results)
                .and("retention", chunk.get(0).getValue().retention());
    }

    private boolean mayHaveRolledBack(Connection connection) throws SQLException {
        try {
            StandardDialect.execute(connection, "RELEASE SAVEPOINT " + savepoint);
            return false;
        } catch (SQLException failure) {
            if (failure.getErrorCode() != NO_SUCH_SAVEPOINT) {
                throw failure;
            }
            return !countRollbacks(connection).equals(Optional.of(rollbacks));
        }
    }

    private static Optional<Long> countRollbacks(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet status = statement.executeQuery("SHOW SESSION STATUS LIKE 'Handler_rollback'")) {
            return status.next() ? Optional.of(status.getLong(2)) : Optional.empty();
        }
    }
}
