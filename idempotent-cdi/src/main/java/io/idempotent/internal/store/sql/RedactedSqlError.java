// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces a database error whose message could contain data. Databases and triggers quote the values of a row or a
 * statement in almost any kind of error, and no message of the library may contain a key. The replacement has the stack
 * trace, class name, SQLState and error code of the original.
 */
public final class RedactedSqlError extends Exception {
    /**
     * The SQLState classes whose messages contain no row data: errors of connections, authentication, catalogs, names
     * and privileges, resources, and shutdown.
     */
    private static final Set<String> STATES_WITHOUT_DATA = Set.of("08", "28", "3D", "42", "53", "57");

    private static final int CLASS = 2;
    private static final int MAX_CAUSES = 64;

    /** The SQLState of a syntax error, whose message can quote the statement with its values. */
    private static final String SYNTAX_ERROR = "42000";

    /**
     * The text by which an error message that lists the statement's parameter values is recognised. A server can be
     * configured to append those values to any error.
     */
    private static final String FIRST_PARAMETER = "$1 = ";

    private final String state;

    private RedactedSqlError(SQLException error) {
        super("An error of the database, whose own message could quote data: "
                + error.getClass().getName() + ", SQLState " + error.getSQLState() + ", code " + error.getErrorCode());
        setStackTrace(error.getStackTrace());
        state = String.valueOf(error.getSQLState());
    }

    /** Returns the SQLStates of all database errors in a failure, including those that have been redacted. */
    static List<String> states(Throwable failure) {
        List<String> states = new ArrayList<>();
        for (Throwable cause : all(failure)) {
            if (cause instanceof SQLException error) {
                states.add(String.valueOf(error.getSQLState()));
            } else if (cause instanceof RedactedSqlError redacted) {
                states.add(redacted.state);
            }
        }
        return states;
    }

    /**
     * Returns a {@code RedactedSqlError} if the failure contains a database error that could quote data, and otherwise
     * the failure itself.
     */
    public static Exception redact(Exception failure) {
        Optional<SQLException> quoting = databaseErrors(failure).stream()
                .filter(RedactedSqlError::canQuote)
                .findFirst();
        return quoting.<Exception>map(RedactedSqlError::new).orElse(failure);
    }

    /** Logs a failure after removing any database message that could quote data. */
    public static void log(System.Logger.Level level, String message, Exception failure) {
        System.getLogger("io.idempotent").log(level, message, redact(failure));
    }

    private static boolean canQuote(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        return state.length() < CLASS
                || state.equals(SYNTAX_ERROR)
                || String.valueOf(error.getMessage()).contains(FIRST_PARAMETER)
                || !STATES_WITHOUT_DATA.contains(state.substring(0, CLASS));
    }

    /**
     * Returns all {@link SQLException}s in a failure, the outermost first. It follows causes, suppressed exceptions and
     * next exceptions, because servers, transaction managers and drivers each nest errors in their own way. Circular
     * chains are handled.
     */
    public static List<SQLException> databaseErrors(Throwable failure) {
        return all(failure).stream()
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast)
                .toList();
    }

    static List<Throwable> all(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Throwable> found = new ArrayList<>();
        Deque<Throwable> open = new ArrayDeque<>(List.of(failure));
        while (!open.isEmpty() && found.size() < MAX_CAUSES) {
            Throwable next = open.remove();
            if (seen.add(next)) {
                found.add(next);
                open.addAll(below(next));
            }
        }
        return found;
    }

    private static List<Throwable> below(Throwable failure) {
        List<Throwable> below = new ArrayList<>();
        Optional.ofNullable(failure.getCause()).ifPresent(below::add);
        if (failure instanceof SQLException chained) {
            Optional.ofNullable(chained.getNextException()).ifPresent(below::add);
        }
        Collections.addAll(below, failure.getSuppressed());
        return below;
    }

    /** A failed check of a transaction can take this exception outside a rejection to a client that lacks its class. */
    private Object writeReplace() {
        Exception plain = new Exception(toString());
        plain.setStackTrace(getStackTrace());
        List.of(getSuppressed()).forEach(plain::addSuppressed);
        return plain;
    }
}
