// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Stands in for an error of the database: the databases, and triggers, quote the values of a row or a statement in their
 * messages, in errors of almost any kind, and no message of ours may contain a key. It reports where it came from, what it
 * was and its codes.
 */
public final class RedactedSqlError extends Exception {
    /** Connections, logins, catalogs, names and privileges, resources, shutdown: about no row. */
    private static final Set<String> STATES_WITHOUT_DATA = Set.of("08", "28", "3D", "42", "53", "57");

    private static final int CLASS = 2;
    private static final int MAX_CAUSES = 64;

    /** A syntax error, whose message can quote the statement with its values. */
    private static final String SYNTAX_ERROR = "42000";

    /** A server can be set up to append the parameters of a statement to any error. */
    private static final String FIRST_PARAMETER = "$1 = ";

    private RedactedSqlError(SQLException error) {
        super("An error of the database, whose own message could quote data: "
                + error.getClass().getName() + ", SQLState " + error.getSQLState() + ", code " + error.getErrorCode());
        setStackTrace(error.getStackTrace());
    }

    /** The failure itself, or what stands in for it. */
    public static Exception redact(Exception failure) {
        Optional<SQLException> quoting = databaseErrors(failure).stream()
                .filter(RedactedSqlError::canQuote)
                .findFirst();
        return quoting.<Exception>map(RedactedSqlError::new).orElse(failure);
    }

    /** Logs a failure, without a message that could quote data. */
    public static void log(System.Logger.Level level, String message, Exception failure) {
        System.getLogger("io.idempotent").log(level, message, redact(failure));
    }

    /** A step whose failures are logged. */
    public static <T> T redacting(Callable<T> step) throws Exception {
        try {
            return step.call();
        } catch (Exception failure) {
            throw redact(failure);
        }
    }

    private static boolean canQuote(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        return state.length() < CLASS
                || state.equals(SYNTAX_ERROR)
                || String.valueOf(error.getMessage()).contains(FIRST_PARAMETER)
                || !STATES_WITHOUT_DATA.contains(state.substring(0, CLASS));
    }

    /**
     * All database errors in a failure, the outermost first. Servers wrap an error several times over, transaction managers
     * attach it as suppressed, drivers chain it; a chain can be circular.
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
}
