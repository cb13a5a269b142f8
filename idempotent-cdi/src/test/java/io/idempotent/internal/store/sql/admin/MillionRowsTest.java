// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.Soak;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The purge of many expired records, a million with {@code -Dsoak}, blocks no caller. */
@Tag("nightly")
@OnDatabases({TestDatabase.POSTGRESQL, TestDatabase.MARIADB})
class MillionRowsTest extends AbstractSqlTest {
    private static final int ROWS = Soak.length(50_000, 1_000_000);

    /** With this step, the calls spread over the whole range of expired rows. */
    private static final int STRIDE = 97;

    private final AtomicInteger old = new AtomicInteger();
    private String numbers = "";
    private String digestOf = "";

    @Override
    protected void prepare() {
        old.set(0);
        boolean isPostgres = database == TestDatabase.POSTGRESQL;
        numbers = isPostgres
                ? "SELECT n FROM generate_series(1, " + ROWS + ") AS n"
                : "SELECT seq AS n FROM seq_1_to_" + ROWS; // A recursive query would stop after 1,000 rows.
        digestOf = isPostgres ? "sha256(CAST(CAST(n AS TEXT) AS BYTEA))" : "UNHEX(SHA2(n, 256))";
    }

    /** How much a purge delays calls is a figure of the benchmark. */
    @Test
    void purge_blocksNoCaller() throws Exception {
        addOld();
        Purge purge = new Purge(fixture.database(SqlFixture.SHORT_TIMEOUTS), Purge.BATCH);

        Future<Integer> removed = other.begins(() -> purged(purge));
        while (!removed.isDone()) {
            // A call that waited for a lock of the purge until its lock timeout would be "in progress".
            for (Digest digest : List.of(anyDigest(), nextOld())) {
                assertThat(store.acquire(reservation(digest))).isInstanceOf(Acquisition.Acquired.class);
            }
        }

        assertThat(removed.get()).isGreaterThan(ROWS / 2);
        assertThat(server().number("SELECT COUNT(*) FROM idempotency_reservation WHERE operation = 'old'"))
                .isZero();
    }

    private void addOld() {
        String rows = """
                INSERT INTO idempotency_reservation
                  (digest, tenant_id, operation, key_text, owner, fingerprint,
                   state, recovery, attempt, reserved_at, lease_until, expires_at, handled_at)
                SELECT %1$s, '-', 'old', '', ?, ?, 'S', 'A', 1, n, n, n, n FROM (%2$s) numbers""";
        server().execute(rows.formatted(digestOf, numbers), new byte[Row.OWNER_LENGTH], new byte[Fingerprint.LENGTH]);
    }

    /** Purges until nothing more is removed, because one run skips the rows that callers have locked. */
    private static int purged(Purge purge) throws Exception {
        int all = 0;
        for (int removed = purge.run(); removed > 0; removed = purge.run()) {
            all += removed;
        }
        return all;
    }

    /** Returns expired keys in the opposite order to the purge, so that the callers and the purge meet. */
    private Digest nextOld() throws Exception {
        String number = Integer.toString(ROWS - old.getAndAdd(STRIDE));
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(number.getBytes(StandardCharsets.US_ASCII));
        return new Digest(Bytes.of(digest));
    }
}
