// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

import io.agroal.api.AgroalDataSource;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static io.idempotent.outbox.OutboxContract.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@IdempotentTest(settings = {"idempotent.schema=validate", "idempotent.datasource=limited"})
class PrivilegesTest {
    private static final String URL = "jdbc:h2:mem:outbox-privileges";

    @Dependent
    static class Database {
        @Produces
        @Singleton
        @Named("limited")
        AgroalDataSource open() throws SQLException {
            runAsOwner("RUNSCRIPT FROM 'classpath:io/idempotent/sql/h2/schema.sql'");
            runAsOwner("RUNSCRIPT FROM 'classpath:io/idempotent/outbox/sql/h2.sql'");
            runAsOwner("CREATE USER app PASSWORD 'app'");
            runAsOwner("GRANT ALL ON idempotency_reservation, idempotency_lease, idempotency_series TO app");
            runAsOwner("GRANT SELECT, INSERT ON idempotency_outbox TO app");
            return Pools.open(URL + ";USER=app;PASSWORD=app");
        }

        void close(@Disposes @Named("limited") AgroalDataSource pool) {
            pool.close();
        }
    }

    @Test
    void missingPrivilege_rejectsEachCall_andIsLoggedIfItIsRevokedLater(
            Shop shop, Subscriber subscriber, PendingMessages pending) throws SQLException {
        for (String privilege : new String[] {"UPDATE", "DELETE"}) {
            assertThatThrownBy(() -> shop.place("A")).hasMessageContaining("grant SELECT, INSERT, UPDATE and DELETE");
            runAsOwner("GRANT " + privilege + " ON idempotency_outbox TO app");
        }
        shop.place("A");
        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.orders()).containsExactly("A");

        try (LogBook log = LogBook.ofAllLoggers()) {
            runAsOwner("REVOKE DELETE ON idempotency_outbox FROM app");
            shop.place("B");

            Eventually.holds(
                    LIMIT, () -> log.warnings().stream().anyMatch(line -> line.contains("could not read or change")));
        }
    }

    private static void runAsOwner(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL + ";DB_CLOSE_DELAY=-1");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
