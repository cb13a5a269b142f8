// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.h2.api.Trigger;

/** A trigger that holds one statement until the node is dead, and then fails it. Its name is the id of the row. */
public class CrashPoint implements Trigger {
    private static final Map<String, CompletableFuture<Void>> REACHED = new ConcurrentHashMap<>();

    private String id;

    static boolean isReached(String id) {
        return REACHED.containsKey(id);
    }

    static void failHeldStatements() {
        REACHED.values().forEach(killed -> killed.complete(null));
    }

    @Override
    public void init(Connection connection, String schema, String name, String table, boolean before, int type) {
        id = name;
    }

    @Override
    public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
        var killed = new CompletableFuture<Void>();
        boolean matches = Arrays.stream(newRow == null ? oldRow : newRow)
                .map(value ->
                        value instanceof byte[] data ? new String(data, StandardCharsets.UTF_8) : String.valueOf(value))
                .anyMatch(value -> value.contains(id));
        if (matches && REACHED.putIfAbsent(id, killed) == null) {
            killed.join();
            throw new SQLException("The node is dead");
        }
    }
}
