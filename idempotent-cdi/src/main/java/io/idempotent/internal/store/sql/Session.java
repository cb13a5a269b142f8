// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.support.settings.Problem;

/**
 * Runs statements on one connection for one piece of work. A session never commits or rolls back. A {@link Dialect}
 * reaches the database through this interface, and so does not depend on {@code SqlDatabase}.
 */
public interface Session {

    /**
     * A function that may throw {@link SQLException}. Its argument is usually a session, a statement or a result set.
     */
    @FunctionalInterface
    interface SqlFunction<A, T> {
        T apply(A argument) throws SQLException;
    }

    /** Gives work a session outside the caller's transaction, and commits what the work writes. */
    interface Runner {
        <T> T inNewTransaction(SqlFunction<Session, T> work) throws Exception;

        <T> T inAutoCommit(SqlFunction<Session, T> work) throws Exception;
    }

    /**
     * Returns the connection, for access to settings and metadata. Statements on the library's tables go through the
     * other methods of this class.
     */
    Connection connection();

    /** Returns the timeouts and limits of the store. */
    SqlOptions options();

    LockedKeys lockedKeys();

    /** Returns the keys of this database for which calls on this node wait. */
    AwaitedKeys awaitedKeys();

    /** Returns true unless this session runs in the caller's transaction. */
    boolean isOwn();

    boolean isAutoCommit() throws SQLException;

    /** Returns a watch on the current transaction, or empty if the driver cannot report that an error has aborted it. */
    Optional<AbortWatch> watchForAbort() throws SQLException;

    /** Registers an action that runs when the current transaction has ended. It may run on any thread. */
    void afterTransaction(Runnable action);

    /** Logs a warning that names this session's datasource, unless one of its kind was logged within the last minute. */
    void warnEveryMinute(Problem problem);

    /** Logs a warning that names this session's datasource. Any thread may call this method. */
    void warn(Problem problem);

    /** Stores a value as a resource of the current transaction. */
    void putResource(Object key, Object value);

    /** Returns the value that {@link #putResource} has stored under this key in the current transaction, if any. */
    <T> Optional<T> resource(Object key, Class<T> type);

    /** Runs an INSERT, UPDATE or DELETE, and returns how many rows it changed. */
    int update(Sql statement, Parameters parameters) throws SQLException;

    /** Sends an {@code INSERT … VALUES} as one statement with several rows. */
    void insertAll(Sql statement, List<Parameters> rows) throws SQLException;

    /** Sends an {@code INSERT … VALUES … RETURNING} as one statement with several rows, and reads the returned rows. */
    <T> List<T> insertAll(Sql statement, SqlFunction<ResultSet, T> reader, List<Parameters> rows) throws SQLException;

    /** Runs an insert and returns the id of the new row, or empty if the statement inserted no row. */
    OptionalLong insert(Sql statement, Parameters parameters) throws SQLException;

    /** Runs a query and returns its first row, or empty if it has none. */
    <T> Optional<T> first(Sql query, SqlFunction<ResultSet, T> reader, Parameters parameters) throws SQLException;

    /** Runs a query and returns all its rows. */
    <T> List<T> find(Sql query, SqlFunction<ResultSet, T> reader, Parameters parameters) throws SQLException;
}
