// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import org.h2.api.Trigger;

/** A trigger that holds the statements for some rows until the node is dead, and then fails them. */
public class CrashPoint implements Trigger {
    static final String BEFORE_COMMIT = "S-before-commit";
    static final String AFTER_COMMIT = "S-after-commit";
    static final CountDownLatch BOTH_REACHED = new CountDownLatch(2);
    static final CompletableFuture<Void> KILLED = new CompletableFuture<>();

    @Override
    public void fire(Connection connection, Object[] deletedTask, Object[] insertedBooking) throws SQLException {
        boolean reached = insertedBooking != null
                ? BEFORE_COMMIT.equals(insertedBooking[0])
                : deletedTask[1].toString().endsWith(AFTER_COMMIT);
        if (reached && !KILLED.isDone()) {
            BOTH_REACHED.countDown();
            KILLED.join();
            throw new SQLException("The node is dead");
        }
    }
}
