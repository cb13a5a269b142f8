// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.InvalidOperationException;
import io.idempotent.WhenSucceeded;

/** Reads a counter, lets another transaction add one, and then adds one under a lock. It responds with the gain. */
@Path("level")
@Produces("text/plain")
@ApplicationScoped
public class LevelResource {
    @Inject
    Counter counter;

    /** Has the counter, and a lock of each kind. */
    @ApplicationScoped
    public static class Counter {
        @Inject
        DataSource database;

        @Transactional
        @Idempotent(name = "joined", key = "counter", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public int addJoined() throws SQLException {
            return add();
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        @Idempotent(name = "apart", key = "counter", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public int addApart() throws SQLException {
            return add();
        }

        @Transactional
        public int inTransaction(Callable<Integer> work) throws Exception {
            return work.call();
        }

        public int add() throws SQLException {
            int total = read() + 1;
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.executeUpdate("UPDATE counter SET total = " + total);
            }
            return total;
        }

        public int read() throws SQLException {
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT total FROM counter")) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Path("joined")
    public String addJoined() throws Exception {
        return afterAnotherTransaction(counter::addJoined);
    }

    @POST
    @Path("apart")
    public String addApart() throws Exception {
        return afterAnotherTransaction(counter::addApart);
    }

    private String afterAnotherTransaction(Callable<Integer> lock) throws Exception {
        try {
            return String.valueOf(counter.inTransaction(() -> {
                int before = counter.read();
                counter.addApart();
                return lock.call() - before;
            }));
        } catch (InvalidOperationException rejected) {
            return String.valueOf(rejected.getMessage());
        }
    }
}
