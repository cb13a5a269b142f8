// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import jakarta.enterprise.inject.spi.DeploymentException;

import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;

/**
 * Keeps two applications on one table from taking each other's messages. As for the names of operations, that is certain
 * only if both the application and the handler's class differ.
 *
 * @param handlers the class of each handler, by the name of its messages
 */
record MessageOwners(String application, Map<String, String> handlers) {
    /** Sets these names apart from those of operations, whose owners are stored in the same way. */
    private static final String PREFIX = "idempotent:outbox ";

    /** Notes that this application handles its messages, or fails the deployment if another one does. */
    void claim(SqlStore database) {
        SortedMap<String, String> classes = new TreeMap<>();
        handlers.forEach((name, handler) -> classes.put(PREFIX + name, handler));
        List<String> taken;
        try {
            taken = SqlAdmin.of(database).owners().claim(application, classes, _ -> false);
        } catch (Exception failure) {
            throw new IllegalStateException(
                    "The check for the handlers of other applications failed", RedactedSqlError.redact(failure));
        }
        if (!taken.isEmpty()) {
            throw new DeploymentException("Another application on this outbox has another handler for the messages of "
                    + taken.getFirst().substring(PREFIX.length()) + ", so each would take those of the other. Add a"
                    + " message class of your own, or set idempotent.sql.table-prefix when no retry is pending. If you"
                    + " have renamed both the application and its handler, deploy one of these changes first");
        }
    }
}
