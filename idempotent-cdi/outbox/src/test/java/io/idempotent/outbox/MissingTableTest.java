// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.Test;

import static io.idempotent.outbox.OutboxContract.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@IdempotentTest(settings = "idempotent.schema=validate", scripts = "io/idempotent/sql/h2/schema.sql")
class MissingTableTest {
    private static final String SCRIPT = "io/idempotent/outbox/sql/h2.sql";

    @Test
    void callsAreRejected_untilTheNamedScriptHasRun(
            Shop shop, Subscriber subscriber, PendingMessages pending, DataSource database) throws SQLException {
        assertThatThrownBy(() -> shop.place("A")).hasMessageContaining("Create it with " + SCRIPT);

        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("RUNSCRIPT FROM 'classpath:" + SCRIPT + "'");
        }
        shop.place("A");

        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.orders()).containsExactly("A");
    }
}
