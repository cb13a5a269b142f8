// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Hashes the rows of a query. */
final class RowHashes {
    private static final Set<Integer> BINARY_TYPES =
            Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT);

    private RowHashes() {}

    /** Returns the sum of the rows' hashes, which does not depend on their order, and in which equal rows add up. */
    static long sum(ResultSet rows) throws SQLException {
        boolean[] isBinary = findBinaryColumns(rows.getMetaData());
        MessageDigest digest = createDigest();
        ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
        long sum = 0;
        while (rows.next()) {
            for (int column = 1; column <= isBinary.length; column++) {
                byte[] value = isBinary[column - 1] ? rows.getBytes(column) : encode(rows.getString(column));
                digest.update(
                        length.putInt(0, value == null ? -1 : value.length).array());
                if (value != null) {
                    digest.update(value);
                }
            }
            sum += ByteBuffer.wrap(digest.digest()).getLong();
        }
        return sum;
    }

    private static boolean[] findBinaryColumns(ResultSetMetaData columns) throws SQLException {
        boolean[] isBinary = new boolean[columns.getColumnCount()];
        for (int index = 0; index < isBinary.length; index++) {
            isBinary[index] = BINARY_TYPES.contains(columns.getColumnType(index + 1));
        }
        return isBinary;
    }

    private static byte @Nullable [] encode(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private static MessageDigest createDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java platform has SHA-256", impossible);
        }
    }
}
