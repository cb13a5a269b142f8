// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.admin;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.idempotent.DocumentNumbers;
import io.idempotent.IdempotencyRecords;
import io.idempotent.internal.attempt.EventPublisher;
import io.idempotent.internal.key.CanonicalValue;
import io.idempotent.internal.key.DigestEncoder;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.reconcile.InDoubtRecords;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.RedactedSqlError;
import io.idempotent.internal.sql.SqlDatabase;
import io.idempotent.internal.sql.SqlStore;
import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;

/** What a database offers besides calls. */
public record SqlAdmin(SqlDatabase database) {
    public static SqlAdmin of(SqlStore store) {
        return new SqlAdmin(store.database());
    }

    public Purge purge() {
        return new Purge(database, Purge.BATCH);
    }

    public InDoubtRecords doubts() {
        return new SqlInDoubtRecords(database);
    }

    public SqlOperationNames operationNames() {
        return new SqlOperationNames(database);
    }

    /** Document numbers of the current tenant, drawn in blocks of this size. */
    public DocumentNumbers numbers(Supplier<Optional<String>> tenant, int block) {
        return new SqlDocumentNumbers(database, tenant, block);
    }

    /**
     * The records, for operators.
     *
     * @param inFront the store with its cache, if it has one
     * @param operations the operations by name; may grow
     */
    public IdempotencyRecords records(
            IdempotencyStore inFront, Map<String, Operation> operations, EventPublisher events, boolean showsKeys) {
        return new SqlRecords(database, inFront, operations, events, showsKeys);
    }

    /**
     * Distinguishes databases that share one Redis, and is the same on every node. A random id distinguishes two that were created
     * separately, and the server's name a copy. The id is stored among the document numbers, under a digest that no series has.
     */
    public Digest identity() {
        try {
            if (storedId().isEmpty()) {
                SqlDocumentNumbers.seed(
                        database, digest(), Optional.empty(), "(id of this database) " + UUID.randomUUID());
            }
            return digest(storedId().orElseThrow(), database.read(database.dialect()::serverName));
        } catch (Exception failure) {
            throw new IllegalStateException(
                    "The database gave no identity, which names in Redis need", RedactedSqlError.redact(failure));
        }
    }

    private Optional<String> storedId() throws Exception {
        return database.inNewTransaction(session ->
                session.first(AdminStatement.SERIES_NAME, row -> row.getString(1), Parameters.of("digest", digest())));
    }

    private static Digest digest(String... parts) {
        return DigestEncoder.digest(
                Optional.empty(),
                Optional.empty(),
                "database identity",
                Stream.of(parts).map(CanonicalValue::text).toList());
    }

    /** The shapes that the keys of operations had at the last startup. */
    public SqlKeyShapes keyShapes() {
        return new SqlKeyShapes(database);
    }
}
