// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.idempotent.DocumentNumbers;
import io.idempotent.DocumentNumbersUnavailableException;
import io.idempotent.internal.protocol.store.LruMaps;
import io.idempotent.internal.store.sql.LostCommits;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.value.key.CanonicalValue;
import io.idempotent.internal.value.key.DigestEncoder;
import io.idempotent.spi.Digest;

/**
 * Draws document numbers from a table that has one counter row for each named series of numbers. The row is created and
 * incremented in transactions of their own. It is found by the digest of the tenant and the series name, so that no
 * collation can treat two different names as equal. Thread-safe.
 */
final class SqlDocumentNumbers implements DocumentNumbers {
    private static final String DOMAIN = "document numbers";

    /**
     * The maximum number of document number series for which fetched but unused numbers are cached. Each cached range
     * of numbers takes a few hundred bytes.
     */
    private static final int SERIES_IN_MEMORY = 10_000;

    private final SqlDatabase database;
    private final Supplier<Optional<String>> tenant;
    private final int block;

    /**
     * The document numbers that this process has fetched but not yet handed out, by the digest of their series. Each
     * inner entry is a range, and maps its first unused number to its last number. If a series is evicted from this
     * cache, its unused numbers are lost, which leaves a gap in the numbering as a restart does.
     */
    private final Map<Digest, NavigableMap<Long, Long>> blocks;

    SqlDocumentNumbers(SqlDatabase database, Supplier<Optional<String>> tenant, int block) {
        this(database, tenant, block, SERIES_IN_MEMORY);
    }

    SqlDocumentNumbers(SqlDatabase database, Supplier<Optional<String>> tenant, int block, int series) {
        this.database = database;
        this.tenant = tenant;
        this.block = block;
        this.blocks = LruMaps.create(series);
    }

    @Override
    public long next(String series) {
        if (series.isBlank() || series.length() > Row.SERIES_LENGTH) {
            throw new IllegalArgumentException(
                    "The name of a series must have 1 to " + Row.SERIES_LENGTH + " characters");
        }
        Optional<String> tenantId = tenant.get();
        Digest digest = DigestEncoder.digest(tenantId, Optional.empty(), DOMAIN, List.of(CanonicalValue.text(series)));
        OptionalLong number = takeCached(digest);
        if (number.isPresent()) {
            return number.getAsLong();
        }
        long last = allocateBlock(digest, tenantId, series);
        return takeFirstAndCacheRest(digest, last - block + 1, last);
    }

    /** Removes and returns the smallest cached document number of a series. Returns empty if none is cached. */
    private synchronized OptionalLong takeCached(Digest series) {
        Map.Entry<Long, Long> left = blocksOf(series).pollFirstEntry();
        return left == null
                ? OptionalLong.empty()
                : OptionalLong.of(takeFirstAndCacheRest(series, left.getKey(), left.getValue()));
    }

    /**
     * Returns the first number of a fetched range of document numbers, and caches the rest of the range for later
     * calls.
     */
    private synchronized long takeFirstAndCacheRest(Digest series, long first, long last) {
        if (first < last) {
            blocksOf(series).put(first + 1, last);
        }
        return first;
    }

    private NavigableMap<Long, Long> blocksOf(Digest series) {
        return blocks.computeIfAbsent(series, any -> new TreeMap<>());
    }

    /**
     * Fetches a new block of numbers from the database, and returns its last number. This object's monitor is not held
     * meanwhile, so a thread that waits for a connection blocks no other thread.
     */
    private long allocateBlock(Digest digest, Optional<String> tenantId, String series) {
        try {
            return reserveBlock(digest, tenantId, series);
        } catch (Exception failure) {
            throw new DocumentNumbersUnavailableException(database.reported(failure));
        }
    }

    private long reserveBlock(Digest digest, Optional<String> tenantId, String series) throws Exception {
        LostCommits commits = new LostCommits(database);
        OptionalLong last = commits.inConfirmedTransaction(session -> advanceSeries(session, digest));
        if (last.isPresent()) {
            return last.getAsLong();
        }
        seed(database, digest, tenantId, series);
        return commits.inConfirmedTransaction(session -> advanceSeries(session, digest))
                .orElseThrow();
    }

    private OptionalLong advanceSeries(Session session, Digest digest) throws SQLException {
        Parameters series = Parameters.of("digest", digest);
        if (session.update(AdminStatement.ADVANCE_SERIES, series.and("count", block)) == 0) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(session.first(AdminStatement.LAST_NUMBER, row -> row.getLong(1), series)
                .orElseThrow());
    }

    /**
     * Inserts the counter row for a new series of document numbers. It does nothing if another node has inserted the
     * row first.
     */
    static void seed(SqlDatabase database, Digest digest, Optional<String> tenant, String series) throws Exception {
        try {
            database.inNewTransaction(session -> session.update(
                    AdminStatement.SEED_SERIES,
                    Parameters.of("digest", digest)
                            .and("tenant", Row.tenant(tenant))
                            .and("series", Row.text(series, Row.SERIES_LENGTH))));
        } catch (Exception failure) {
            if (database.fault(failure) != Fault.DUPLICATE) {
                throw failure;
            }
        }
    }
}
