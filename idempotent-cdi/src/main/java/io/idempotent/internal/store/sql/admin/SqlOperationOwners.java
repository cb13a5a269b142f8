// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.StatementDialect.Fault;

/**
 * Stores which applications have deployed an operation, and in which classes. Each such fact is an extra row in the
 * table of document numbers, which earlier releases ignore. One more row for each operation counts its applications.
 */
public final class SqlOperationOwners {
    private final SqlDatabase database;

    SqlOperationOwners(SqlDatabase database) {
        this.database = database;
    }

    /**
     * Notes the application and the class of each operation. If an operation is known only with other applications and
     * only with other classes, this method returns its name, and notes nothing.
     *
     * @param classes the class of each operation, by its name; sorted, so that nodes that start together do not deadlock
     * @param mayShare tells by its name whether an operation may belong to another application, too
     */
    public List<String> claim(String application, SortedMap<String, String> classes, Predicate<String> mayShare)
            throws Exception {
        // If two applications start together, the insert of one fails. Its next try sees the rows of the other.
        return database.retrying(
                failure -> database.fault(failure) != Fault.OTHER,
                () -> database.inNewTransaction(session -> claim(session, application, classes, mayShare)));
    }

    private static List<String> claim(
            Session session, String application, SortedMap<String, String> classes, Predicate<String> mayShare)
            throws SQLException {
        List<Claim> claims = new ArrayList<>();
        for (Map.Entry<String, String> each : classes.entrySet()) {
            claims.add(Claim.read(session, each.getKey(), application, each.getValue()));
        }
        List<String> taken = claims.stream()
                .filter(Claim::isTaken)
                .map(Claim::operation)
                .filter(mayShare.negate())
                .toList();
        if (taken.isEmpty()) {
            for (Claim claim : claims) {
                claim.store(session);
            }
        }
        return taken;
    }

    /** Returns whether an application other than the given one has deployed the operation on these tables. */
    public boolean hasOtherOwner(String operation, Optional<String> application) throws Exception {
        return database.inNewTransaction(session -> {
            boolean isOwner = application.isPresent()
                    && ofApplication(operation, application.get()).exists(session);
            return applications(operation).read(session).orElse(0L) > (isOwner ? 1 : 0);
        });
    }

    /** What the tables know about an application's claim to an operation. */
    private record Claim(String operation, Fact anyOwner, Fact application, Fact type) {
        static Claim read(Session session, String operation, String application, String type) throws SQLException {
            // The count is read first. So a node never sees the count of its peer without that peer's other rows, and
            // if it sees those rows alone, its insert of the count fails.
            return new Claim(
                    operation,
                    Fact.read(session, applications(operation)),
                    Fact.read(session, ofApplication(operation, application)),
                    Fact.read(session, row(operation, "class", type)));
        }

        boolean isTaken() {
            return anyOwner.isStored() && !application.isStored() && !type.isStored();
        }

        void store(Session session) throws SQLException {
            anyOwner.store(session);
            if (!application.isStored()) {
                anyOwner.row().increment(session);
            }
            application.store(session);
            type.store(session);
        }
    }

    private record Fact(ExtraRow row, boolean isStored) {
        static Fact read(Session session, ExtraRow row) throws SQLException {
            return new Fact(row, row.exists(session));
        }

        void store(Session session) throws SQLException {
            if (!isStored) {
                row.insert(session);
            }
        }
    }

    private static ExtraRow applications(String operation) {
        return ExtraRow.of("operation owners", "(owners of " + operation + ")", operation);
    }

    private static ExtraRow ofApplication(String operation, String application) {
        return row(operation, "application", application);
    }

    private static ExtraRow row(String operation, String kind, String name) {
        return ExtraRow.of("operation owners", "(" + kind + " of " + operation + ") " + name, operation, kind, name);
    }
}
