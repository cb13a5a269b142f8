// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.value.key.DigestEncoder;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;

/**
 * Finds calls by the beginning of a child key that their operation declares. Child keys are not stored, so this class
 * computes them from the digests of the rows.
 */
final class ChildKeySearch {
    /** Eight digits are short enough to type, and rarely begin two child keys. */
    private static final Pattern BEGINNING = Pattern.compile("[0-9a-f]{8,32}");

    /** The condition on {@code ask_at} is true for every call in doubt, and lets the query use a partial index. */
    private static final Sql IN_DOUBT = Sql.of(Locks.NONE, """
            SELECT id, operation, digest FROM {reservation}
            WHERE state = 'D' AND ask_at IS NOT NULL AND operation IN (:operation) ORDER BY id {limit}""");

    private static final Sql OTHERS = Sql.of(Locks.NONE, """
            SELECT id, operation, digest FROM {reservation}
            WHERE id >= :first_id AND id <= :last_id AND state <> 'D' AND operation IN (:operation) ORDER BY id {limit}""");

    private final SqlDatabase database;
    private final String beginning;

    /** The names of the child keys of each operation that declares any. */
    private final Map<String, List<String>> names;

    ChildKeySearch(SqlDatabase database, KnownOperations known, String searched) {
        this.database = database;
        this.beginning = searched.toLowerCase(Locale.ROOT);
        this.names = known.byName().values().stream()
                .filter(operation -> !operation.definition().childKeys().isEmpty())
                .collect(Collectors.toMap(
                        Operation::name, operation -> operation.definition().childKeys()));
    }

    /** Returns whether the searched text can begin a declared child key. Call the other methods only if it can. */
    boolean canMatch() {
        return !names.isEmpty() && BEGINNING.matcher(beginning).matches();
    }

    /** Uses an index, and so finds the calls in doubt in a table of any size. */
    List<RecordRow> findInDoubt() throws Exception {
        return find(IN_DOUBT, Parameters.of("limit", Integer.MAX_VALUE));
    }

    /** Finds the calls that are not in doubt, among the rows from <code>:first_id</code> to <code>:last_id</code>. */
    List<RecordRow> findOthers(Parameters range) throws Exception {
        return find(OTHERS, range.and("limit", KeyPartSearch.IDS_PER_RANGE));
    }

    private List<RecordRow> find(Sql candidates, Parameters filter) throws Exception {
        List<String> operations = names.keySet().stream()
                .flatMap(name -> database.spellings(name).stream())
                .toList();
        return database.inNewTransaction(session -> {
            List<Long> ids = session.find(candidates, this::readIdIfMatch, filter.and("operation", operations)).stream()
                    .flatMap(Optional::stream)
                    .toList();
            List<RecordRow> found = new ArrayList<>();
            for (long id : ids) {
                found.addAll(session.find(AdminStatement.RECORD, RecordRow::read, Parameters.of("id", id)));
            }
            return found;
        });
    }

    private Optional<Long> readIdIfMatch(ResultSet row) throws SQLException {
        Digest digest = new Digest(Bytes.of(row.getBytes("digest")));
        boolean matches = names.getOrDefault(Row.string(row, "operation"), List.of()).stream()
                .anyMatch(name -> DigestEncoder.childKey(digest, name).startsWith(beginning));
        return matches ? Optional.of(row.getLong("id")) : Optional.empty();
    }
}
