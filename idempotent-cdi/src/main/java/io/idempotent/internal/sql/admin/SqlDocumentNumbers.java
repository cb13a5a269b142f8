// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.admin;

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
import io.idempotent.internal.key.CanonicalValue;
import io.idempotent.internal.key.DigestEncoder;
import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.Row;
import io.idempotent.internal.sql.Session;
import io.idempotent.internal.sql.SqlDatabase;
import io.idempotent.internal.store.LruMaps;
import io.idempotent.spi.Digest;

/**
 * Numbers from a row per series that is seeded and advanced in transactions of their own. The row is found by the digest
 * of tenant and name, so that no collation makes one series of two. Thread-safe.
 */
public final class SqlDocumentNumbers implements DocumentNumbers {
    private static final String DOMAIN = "document numbers";

    /** A block takes some hundred bytes. */
    private static final int SERIES_IN_MEMORY = 10_000;

    private final SqlDatabase database;
    private final Supplier<Optional<String>> tenant;
    private final int block;

    /**
     * What this process has drawn of each series and not yet given: the last number of each block, by the first one that is left. What a
     * forgotten series had left is never given: a gap, as after a restart.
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
        Optional<String> owner = tenant.get();
        Digest digest = DigestEncoder.digest(owner, Optional.empty(), DOMAIN, List.of(CanonicalValue.text(series)));
        OptionalLong number = nextCached(digest);
        if (number.isPresent()) {
            return number.getAsLong();
        }
        long last = allocateBlock(digest, owner, series);
        return firstOf(digest, last - block + 1, last);
    }

    /** The smallest number that is left of a series. */
    private synchronized OptionalLong nextCached(Digest series) {
        Map.Entry<Long, Long> left = blocksOf(series).pollFirstEntry();
        return left == null ? OptionalLong.empty() : OptionalLong.of(firstOf(series, left.getKey(), left.getValue()));
    }

    /** The first number of a block, whose others are for later calls. */
    private synchronized long firstOf(Digest series, long first, long last) {
        if (first < last) {
            blocksOf(series).put(first + 1, last);
        }
        return first;
    }

    private NavigableMap<Long, Long> blocksOf(Digest series) {
        return blocks.computeIfAbsent(series, any -> new TreeMap<>());
    }

    /** The last number of a new block. No lock is held meanwhile: a call that waits for a connection holds up no other one. */
    @SuppressWarnings("deprecation")
    private long allocateBlock(Digest digest, Optional<String> owner, String series) {
        try {
            return last(digest, owner, series);
        } catch (Exception failure) {
            throw new DocumentNumbersUnavailableException(database.reported(failure));
        }
    }

    private long last(Digest digest, Optional<String> owner, String series) throws Exception {
        OptionalLong last = database.inNewTransaction(session -> advanced(session, digest));
        if (last.isPresent()) {
            return last.getAsLong();
        }
        seed(database, digest, owner, series);
        return database.inNewTransaction(session -> advanced(session, digest)).orElseThrow();
    }

    private OptionalLong advanced(Session session, Digest digest) throws SQLException {
        Parameters series = Parameters.of("digest", digest);
        if (session.update(AdminStatement.ADVANCE_SERIES, series.and("count", block)) == 0) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(session.first(AdminStatement.LAST_NUMBER, row -> row.getLong(1), series)
                .orElseThrow());
    }

    /** Begins a series, unless another node was faster. */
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
