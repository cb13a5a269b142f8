// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.context.WorkflowOptions;
import dev.dbos.transact.txstep.JdbcStepFactory;
import dev.dbos.transact.workflow.Workflow;

/** The same work as {@link Inbox}, as a DBOS Transact workflow whose id is the key. It uses the pool without JTA. */
final class DbosLedger implements AutoCloseable {
    private final DBOS dbos;
    private final Bookings bookings;

    /** DBOS intercepts calls through an interface. */
    public interface Bookings {
        Shop.Receipt book() throws SQLException;
    }

    /** One transactional step, whose result commits with the row. */
    public record OneStep(JdbcStepFactory steps, Ledger ledger) implements Bookings {
        @Override
        @Workflow
        public Shop.Receipt book() throws SQLException {
            return steps.txStep(
                    (Connection connection) -> {
                        return ledger.book(connection);
                    },
                    "book");
        }
    }

    DbosLedger(DataSource pool, Ledger ledger) {
        dbos = new DBOS(DBOSConfig.defaults("bench").withDataSource(pool));
        bookings = dbos.registerProxy(Bookings.class, new OneStep(new JdbcStepFactory(dbos, pool), ledger));
        dbos.launch();
    }

    Shop.Receipt book(String key) throws SQLException {
        try (WorkflowOptions.Guard workflowId = new WorkflowOptions(key).setContext()) {
            return bookings.book();
        }
    }

    @Override
    public void close() {
        dbos.shutdown();
    }
}
