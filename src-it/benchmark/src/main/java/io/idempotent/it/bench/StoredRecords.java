// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

/** Fills PostgreSQL's table with succeeded calls as the library stores them, with a 36-character key and a 100-byte result. */
final class StoredRecords {
    private static final String TABLE = "idempotency_reservation";
    private static final String COPY = "COPY " + TABLE
            + " (id, reserved_at, lease_until, handled_at, expires_at, attempt, digest, tenant_id, operation, key_text,"
            + " state, owner, fingerprint, result) FROM STDIN (FORMAT binary, FREEZE)";
    private static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);
    private static final long YEAR_2100 = 4_102_444_800_000L;

    /** The columns after the digest. */
    private static final List<String> CONSTANT =
            List.of("-", "order", "k".repeat(36), "S", "o".repeat(16), "f".repeat(16), "r".repeat(100));

    private StoredRecords() {}

    /** The oldest tenth has expired. The indexes that take every row are built afterwards, which takes a fraction of the time. */
    static void fill(PostgresUnderTest server, String database, int records) throws IOException, SQLException {
        String expiryIndex = server.column(database, "SELECT pg_get_indexdef('ix_idem_expiry'::regclass)")
                .get(0);
        try (Connection connection = DriverManager.getConnection(server.url(server.port(), database));
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("TRUNCATE " + TABLE + "; DROP INDEX ix_idem_expiry; ALTER TABLE " + TABLE
                    + " DROP CONSTRAINT pk_idem, DROP CONSTRAINT uk_idem, ALTER id RESTART WITH " + (records + 1));
            try (DataOutputStream rows = new DataOutputStream(
                    new BufferedOutputStream(new PGCopyOutputStream(connection.unwrap(PGConnection.class), COPY)))) {
                rows.write(HEADER);
                for (long id = 1; id <= records; id++) {
                    write(rows, id, id <= records / 10 ? id : YEAR_2100 + id);
                }
                rows.writeShort(-1);
            }
            statement.execute("ALTER TABLE " + TABLE + " ADD CONSTRAINT pk_idem PRIMARY KEY (id),"
                    + " ADD CONSTRAINT uk_idem UNIQUE (digest); " + expiryIndex + "; ANALYZE " + TABLE);
            connection.commit();
        }
    }

    private static void write(DataOutputStream row, long id, long expiry) throws IOException {
        row.writeShort(7 + CONSTANT.size());
        for (long number : new long[] {id, id, id, id, expiry}) {
            row.writeInt(Long.BYTES);
            row.writeLong(number);
        }
        row.writeInt(Integer.BYTES);
        row.writeInt(1);
        byte[] digest = new byte[32];
        ThreadLocalRandom.current().nextBytes(digest);
        write(row, digest);
        for (String value : CONSTANT) {
            write(row, value.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static void write(DataOutputStream row, byte[] value) throws IOException {
        row.writeInt(value.length);
        row.write(value);
    }
}
