// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check.changes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Rejects an operation whose name another application uses in the same tables, because each would skip the keys of the
 * other. That is certain only if both the application and the class differ. The application alone differs for a worker
 * or a renamed WAR, and the class alone after a refactoring.
 *
 * @param application the name of this application. Without one, nothing is checked
 */
public record TakenNames(Optional<String> application, Findings findings) {
    /** Checks operations that store their records in the database, given with the names of their classes. */
    public void check(SqlStore database, Map<Definition, String> operations) {
        SortedMap<String, String> classes = new TreeMap<>();
        operations.forEach((definition, type) -> {
            // A lock skips no later call, and applications that write the same data must be able to share it.
            if (!definition.isLock()) {
                classes.put(definition.name(), type);
            }
        });
        if (application.isPresent() && !classes.isEmpty()) {
            findings.reject(claim(database, application.get(), classes).stream()
                    .map(TakenNames::problem)
                    .toList());
        }
    }

    private List<String> claim(SqlStore database, String owner, SortedMap<String, String> classes) {
        try {
            return SqlAdmin.of(database).owners().claim(owner, classes, name -> findings.isSuppressed(problem(name)));
        } catch (Exception failure) {
            Warnings.log(
                    new Problem(
                            Message.BACKGROUND_WORK_FAILED,
                            "startup",
                            "The check for operations of other applications failed."),
                    RedactedSqlError.redact(failure));
            return List.of();
        }
    }

    private static Problem problem(String operation) {
        return new Problem(
                Message.NAME_OF_OTHER_APPLICATION,
                "operation '" + operation + "'",
                "another application has this operation in the same tables, in another class, so each would skip the"
                        + " keys that the other has used. Give this operation another name, or this application its own"
                        + " idempotent.sql.table-prefix. If it has run here before, do that when no retry is pending."
                        + " If both do the same work, or the operation has moved here, "
                        + Problem.suppressing(operation, Message.NAME_OF_OTHER_APPLICATION) + " for one startup");
    }
}
