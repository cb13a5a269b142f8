// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.KeyedCall.Action;
import io.idempotent.it.scenarios.Database;
import io.idempotent.it.scenarios.callers.Route.Fault;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Stages the faults that an XA branch of MariaDB or MySQL must survive, and makes every other commit a two-phase one.
 * The sender creates the tables, and is the other party of each deadlock.
 */
@ApplicationScoped
public class XaFaults {
    private static final String DEADLOCK = "40001";

    @Inject
    Delivery delivery;

    @Inject
    Database database;

    /** Runs the caller's call, with the faults that the caller stages. */
    void around(Action call) throws Exception {
        if (delivery.route().isJoinedVoidCall() && delivery.order().number() % 2 == 0) {
            enlistSecondDatabase();
        }
        boolean undoes = delivery.stages(Fault.SAVEPOINT);
        if (undoes) {
            database.update("SAVEPOINT before_call");
        }
        call.run();
        if (undoes) {
            database.update("ROLLBACK TO SAVEPOINT before_call");
            delivery.note("failed on purpose: undone by a savepoint");
        }
        if (delivery.stages(Fault.CALLER_CATCHES_DEADLOCK)) {
            catchDeadlock();
        }
    }

    /** Stages the faults of the idempotent method, after its write. */
    void inCall() {
        if (delivery.stages(Fault.CAUGHT_DEADLOCK)) {
            catchDeadlock();
        }
        if (delivery.stages(Fault.DDL)) {
            database.update("CREATE TABLE IF NOT EXISTS staging (line INT)");
            throw new StagedFailure();
        }
    }

    private void catchDeadlock() {
        String change = "UPDATE contended SET is_changed = 1 WHERE item = ?";
        database.update(change, delivery.order().event() + ":victim");
        try (Connection connection = database.connection();
                PreparedStatement update = connection.prepareStatement(change)) {
            update.setString(1, delivery.order().event() + ":rival");
            update.executeUpdate();
        } catch (SQLException caught) {
            delivery.note(DEADLOCK.equals(caught.getSQLState()) ? "deadlock" : caught.toString());
        }
    }

    @SuppressWarnings("BanJNDI") // The name is the deployer's.
    private static void enlistSecondDatabase() throws NamingException, SQLException {
        Optional<String> name = ConfigProvider.getConfig().getOptionalValue("callers.second-datasource", String.class);
        if (name.isPresent()) {
            DataSource second = InitialContext.doLookup(name.get());
            try (Connection connection = second.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.executeUpdate("INSERT INTO second_branch VALUES (1)");
            }
        }
    }
}
