// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.h2.api.Trigger;

import static org.awaitility.Awaitility.await;

/** Holds the service inside the database while it writes a certain row, so that a test can interrupt that write. */
public final class Gate {
    private static final Map<Object, Gate> BY_VALUE = new ConcurrentHashMap<>();

    private final Set<Object> notReached = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> mayWrite = new CompletableFuture<>();

    /** Holds each row that has one of these values in a column. */
    Gate(String... values) {
        for (String value : values) {
            notReached.add(value);
            BY_VALUE.put(value, this);
        }
    }

    void awaitReached() {
        await().until(notReached::isEmpty);
    }

    /** Fails the writes that wait, and their retries until the gate is opened. */
    void fail() {
        mayWrite.complete(false);
    }

    void open() {
        BY_VALUE.values().removeIf(this::equals);
        mayWrite.complete(true);
    }

    /** H2 calls this class in the process of the tests. */
    public static final class RowTrigger implements Trigger {
        @Override
        public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
            for (Object value : newRow == null ? oldRow : newRow) {
                Gate gate = value == null ? null : BY_VALUE.get(value);
                if (gate != null) {
                    gate.notReached.remove(value);
                    if (!gate.mayWrite.join()) {
                        throw new SQLException("The test fails this write");
                    }
                }
            }
        }
    }
}
