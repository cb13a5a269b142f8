// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;

/**
 * Checks at startup that a partitioned reservation table on PostgreSQL can store every key, and only once. The
 * other startup checks would not notice a missing partition, because they write only a few keys.
 */
final class PostgresPartitions {
    private static final String MANUAL = " (docs/operations/scaling.md#partitions).";

    /** So many digests are tried for each partition that a missing partition of the same size is certain to get one. */
    private static final int DIGESTS_PER_PARTITION = 32;

    private static final int MIN_DIGESTS = 1024;

    /**
     * Returns no row if the table is not partitioned, and otherwise whether ON CONFLICT (digest) can use one of its
     * indexes. PostgreSQL allows such an index only if the digest is the partition key at every level.
     */
    private static final Sql HAS_UNIQUE_DIGEST = Sql.of(Locks.NONE, """
            SELECT EXISTS (SELECT 1 FROM pg_index i
                           JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[0]
                           WHERE i.indrelid = c.oid AND a.attname = 'digest' AND i.indnkeyatts = 1
                             AND i.indisunique AND i.indisvalid AND i.indimmediate AND i.indpred IS NULL)
            FROM pg_class c WHERE c.oid = CAST('{reservation}' AS REGCLASS) AND c.relkind = 'p'""");

    /** Returns the condition on the digest that each partition has. It is NULL for a partition that takes all rows. */
    private static final Sql CONDITIONS = Sql.of(Locks.NONE, """
            SELECT pg_get_partition_constraintdef(relid) FROM pg_partition_tree('{reservation}') WHERE isleaf""");

    private PostgresPartitions() {}

    /** Returns why the table's partitions cannot work, with the remedy. Returns empty if they work, or if there are none. */
    static Optional<String> problem(Session session) throws SQLException {
        Optional<Boolean> hasUniqueDigest = session.first(HAS_UNIQUE_DIGEST, row -> row.getBoolean(1), Parameters.NONE);
        if (hasUniqueDigest.isEmpty()) {
            return Optional.empty();
        }
        if (!hasUniqueDigest.get()) {
            return Optional.of("The table of records is partitioned, and has no valid unique index on its digest."
                    + " Partition it by HASH (digest), and create that index on the whole table" + MANUAL);
        }
        return coversAllDigests(session)
                ? Optional.empty()
                : Optional.of("The table of records has no partition for some keys, whose calls would all fail."
                        + " Create or attach the missing partitions" + MANUAL);
    }

    /** Lets the database evaluate the partitions' conditions for evenly spread digests, without writing a row. */
    private static boolean coversAllDigests(Session session) throws SQLException {
        List<String> conditions =
                session.find(CONDITIONS, row -> Objects.requireNonNullElse(row.getString(1), "TRUE"), Parameters.NONE);
        if (conditions.isEmpty()) {
            return false;
        }
        int digests = Math.max(MIN_DIGESTS, DIGESTS_PER_PARTITION * conditions.size());
        return StandardDialect.query(
                        session.connection(),
                        "SELECT COUNT(*) FROM (SELECT sha256(int4send(n)) AS digest FROM generate_series(1, " + digests
                                + ") AS n OFFSET 0) AS sample WHERE (" + String.join(") OR (", conditions) + ")")
                .equals(Integer.toString(digests));
    }
}
