// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** How a thread reaches one database through a datasource that may route to several. Thread-safe. */
public interface Route {
    /** Wherever the datasource leads the calling thread. */
    Route DIRECT = new Route() {};

    /** Runs a task where the datasource leads to one database. */
    interface Switch {
        <T> T call(Callable<T> task) throws Exception;
    }

    /** The route of threads that are switched to a database for each piece of work. */
    static Route through(Switch toDatabase) {
        return new Route() {
            @Override
            public <T> T follow(Work<T> work) throws SQLException {
                try {
                    return toDatabase.call(work::call);
                } catch (SQLException | RuntimeException failure) {
                    throw failure;
                } catch (Exception failure) {
                    throw new SQLException("The thread could not be switched to its tenant's database", failure);
                }
            }
        };
    }

    /** Work that takes a connection, and closes it. */
    @FunctionalInterface
    interface Work<T> {
        T call() throws SQLException;
    }

    /** Runs work on the calling thread, whose connections meanwhile are those of this route's database. */
    default <T> T follow(Work<T> work) throws SQLException {
        return work.call();
    }

    /** False if the database depends on what the application has set in the thread. */
    default boolean isFixed() {
        return true;
    }

    /** Sees each connection before the first statement. */
    default void arrivedAt(Connection connection) throws SQLException {}
}
