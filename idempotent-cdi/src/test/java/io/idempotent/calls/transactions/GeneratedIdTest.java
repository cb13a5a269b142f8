// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import jakarta.transaction.UserTransaction;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The rows that the library inserts in a caller's transaction leave that caller's last generated id alone. */
@OnDatabases({TestDatabase.POSTGRESQL, TestDatabase.MARIADB})
class GeneratedIdTest {
    private final TestDatabase database;

    GeneratedIdTest(TestDatabase database) {
        this.database = database;
    }

    /** The manual recommends that option for MariaDB and MySQL, and PostgreSQL's driver ignores it. */
    @ParameterizedTest
    @ValueSource(strings = {"", "&useServerPrepStmts=true"})
    void callLockAndBatch_seeTheCallersId_andSoDoesTheCallerAfterThem(String option) throws Exception {
        Map<String, String> settings =
                Map.of("idempotent.datasource", "default", "idempotent.suppress-checks", "*:735");
        try (Application application =
                Application.start(database, JtaServer.pool(database.newUrl() + option, 10), settings, Ledger.class)) {
            boolean isPostgres = database == TestDatabase.POSTGRESQL;
            application.execute(Ledger.table(database));
            application.execute(
                    isPostgres
                            ? "ALTER TABLE ledger ALTER id RESTART 5000"
                            : "ALTER TABLE ledger AUTO_INCREMENT = 5000");
            String lastId = isPostgres ? "SELECT lastval()" : "SELECT LAST_INSERT_ID()";
            Idempotency idempotency = application.bean(Idempotency.class);
            IdempotentOperation<Void> line = idempotency.operation("line").build();
            IdempotentOperation<Void> lock = idempotency
                    .operation("lock")
                    .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                    .build();
            List<Long> seen = new ArrayList<>();
            Runnable readId = () -> seen.add(application.number(lastId));
            UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();

            transaction.begin();
            application.bean(Ledger.class).add("order");
            line.key("first").run(readId::run);
            line.key("first").run(readId::run);
            lock.key("order").run(readId::run);
            line.runBatch(List.of("second", "third"), line::key, item -> readId.run());
            readId.run();
            transaction.commit();

            assertThat(seen).hasSize(5).containsOnly(5000L);

            seen.clear();
            transaction.begin();
            application.bean(Ledger.class).add("order whose keys have rows");
            lock.key("order").run(readId::run);
            line.runBatch(List.of("third", "fourth"), line::key, item -> readId.run());
            readId.run();
            transaction.commit();

            assertThat(seen).hasSize(3).containsOnly(5001L);
        }
    }
}
