// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.DocumentNumbers;
import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the statements of each kind of call in {@code statements.txt}, so that no change adds one unnoticed. A bare
 * INSERT is the application's. {@link RoundTripsTest} also counts what begins and ends a transaction.
 */
@Tag("smoke")
@Tag("mariadb")
class StatementsOfCallsTest {
    private final StatementLog log = new StatementLog();

    @ParameterizedTest
    @DatabaseSource({"POSTGRESQL", "MARIADB"})
    void eachKindOfCall_sendsTheListedStatements(TestDatabase database) throws Exception {
        AgroalDataSource pool = JtaServer.isolatedPool(database.newUrl(), 5, TransactionIsolation.READ_COMMITTED);
        try (Application application =
                Application.start(database, log.around(pool), Map.of("idempotent.datasource", "default"))) {
            application.execute("CREATE TABLE ledger (entry INTEGER)");
            StringBuilder found = new StringBuilder();
            for (Map.Entry<String, JtaServer.Action> call :
                    listCalls(application).entrySet()) {
                found.append(call.getKey())
                        .append(": ")
                        .append(log.of(call.getValue()))
                        .append('\n');
            }

            assertThat(found.toString()).isEqualTo(readExpected(database.isMySql() ? "MYSQL" : database.name()));
        }
    }

    private static Map<String, JtaServer.Action> listCalls(Application application) {
        Idempotency idempotency = application.bean(Idempotency.class);
        ContainerTransactions caller = application.bean(ContainerTransactions.class);
        IdempotentOperation<Void> book = idempotency.operation("book").build();
        IdempotentOperation<String> withResult =
                idempotency.operation("order", String.class).build();
        IdempotentOperation<Void> claimed =
                idempotency.operation("claimed").durability(Durability.CLAIMED).build();
        IdempotentOperation<Void> lock = idempotency
                .operation("lock")
                .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                .build();
        IdempotentOperation<Void> job =
                idempotency.operation("job").period(Duration.ofHours(1)).build();
        KeyedCall.Action work = () -> application.execute("INSERT INTO ledger VALUES (1)");
        KeyedCall.Action first = () -> book.key(UUID.randomUUID()).run(work);

        Map<String, JtaServer.Action> calls = new LinkedHashMap<>();
        calls.put("reserved", first::run);
        calls.put("reserved, duplicate", () -> book.key("sent twice").run(work));
        calls.put("claimed", () -> claimed.key(UUID.randomUUID()).run(work));
        calls.put("claimed, duplicate", () -> claimed.key("sent twice").run(work));
        calls.put("joined", () -> joined(caller, first));
        calls.put("joined, after a statement", () -> joined(caller, work, first));
        calls.put(
                "joined, with a result",
                () -> joined(caller, () -> withResult.key(UUID.randomUUID()).call(() -> "done")));
        calls.put(
                "batch",
                () -> book.runBatch(Stream.generate(UUID::randomUUID).limit(3).toList(), book::key, _ -> work.run()));
        calls.put("free lock", () -> lock.key("account").run(work));
        calls.put("job", () -> job.key(UUID.randomUUID()).run(work));
        calls.put("job, skipped", () -> job.key("hourly").run(work));
        calls.put(
                "document number", () -> application.bean(DocumentNumbers.class).next("invoice"));
        return calls;
    }

    private static void joined(ContainerTransactions caller, KeyedCall.Action... steps) throws Exception {
        caller.call(() -> {
            for (KeyedCall.Action step : steps) {
                step.run();
            }
            return true;
        });
    }

    private static String readExpected(String product) throws IOException {
        try (InputStream file = StatementsOfCallsTest.class.getResourceAsStream("/statements.txt")) {
            String all = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return all.split("# " + product + "\n", 2)[1].split("(?<=\n)\n", 2)[0];
        }
    }
}
