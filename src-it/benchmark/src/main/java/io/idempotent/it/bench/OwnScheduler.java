// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;

/** An outbox that an application builds on db-scheduler itself, with as many threads as the library's. */
final class OwnScheduler implements AutoCloseable {
    private static final TaskDescriptor<String> MESSAGE = TaskDescriptor.of("order-message", String.class);
    private static final String TABLE = """
            CREATE TABLE scheduled_tasks (
              task_name VARCHAR(100), task_instance VARCHAR(100), task_data %1$s, execution_time %2$s NOT NULL,
              picked BOOLEAN NOT NULL, picked_by VARCHAR(50), last_heartbeat %2$s, last_success %2$s, last_failure %2$s,
              consecutive_failures INT, version BIGINT NOT NULL, PRIMARY KEY (task_name, task_instance))""";

    private final Scheduler scheduler;

    OwnScheduler(DataSource pool, Runnable receiver) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            boolean isPostgres =
                    connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
            statement.execute(
                    isPostgres ? TABLE.formatted("BYTEA", "TIMESTAMPTZ") : TABLE.formatted("BLOB", "DATETIME(6)"));
            statement.execute("CREATE INDEX due ON scheduled_tasks (execution_time)");
        }
        scheduler = Scheduler.create(pool, Tasks.oneTime(MESSAGE).execute((_, _) -> receiver.run()))
                .alwaysPersistTimestampInUTC()
                .threads(8)
                .pollingInterval(Duration.ofMillis(500))
                .build();
        scheduler.start();
    }

    void add(String text) {
        String id = UUID.randomUUID().toString();
        scheduler.scheduleIfNotExists(
                MESSAGE.instance(id).data(text).scheduledTo(Clock.systemUTC().instant()));
    }

    void wake() {
        scheduler.triggerCheckForDueExecutions();
    }

    @Override
    public void close() {
        scheduler.stop();
    }
}
