// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.util.List;
import java.util.Map;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.calls.CountedCharges;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
import io.idempotent.testing.Application;
import io.idempotent.testing.Galera;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Galera aborts a transaction that conflicts with another node's commit, and reports that only once. */
@Tag("slow")
class GaleraTest {
    @Test
    void abortAfterTheCall_failsTheCommit_andTheRetryRuns() throws Exception {
        assumeTrue(Galera.isInstalled(), "Galera is not installed");
        try (Galera cluster = Galera.start();
                Application application = Application.start(
                        TestDatabase.MARIADB,
                        JtaServer.pool(cluster.url(0), 10),
                        Map.of("idempotent.datasource", "default"),
                        Timer.class)) {
            application.execute("CREATE TABLE account(id INT PRIMARY KEY, balance INT)");
            application.execute("INSERT INTO account VALUES (1, 0)");
            Timer caller = application.bean(Timer.class);
            IdempotentOperation<Void> pay =
                    application.bean(Idempotency.class).operation("pay").build();
            KeyedCall.Action payment =
                    () -> pay.key("P-1").run(() -> application.execute("UPDATE account SET balance = balance + 1"));

            assertThatThrownBy(() -> caller.fire(() -> {
                        payment.run();
                        cluster.execute(1, "UPDATE account SET balance = balance + 100");
                        // This read waits until the first node has applied that update.
                        cluster.execute(0, "SELECT * FROM account");
                    }))
                    .hasStackTraceContaining("reported an error before the commit");
            assertThat(application.number("SELECT balance FROM account")).isEqualTo(100);

            caller.fire(payment::run);
            caller.fire(payment::run);
            assertThat(application.number("SELECT balance FROM account")).isEqualTo(101);
        }
    }

    /** Galera repeats an auto-commit statement after a conflict, and still returns the rows of the undone try. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void groupsOfTwoWriters_runEachKeyOnce(boolean reservesInAutoCommit) throws Exception {
        assumeTrue(Galera.isInstalled(), "Galera is not installed");
        try (Galera cluster = Galera.start();
                Application first = groupingNode(cluster.url(0), reservesInAutoCommit);
                Application second = groupingNode(cluster.url(1), reservesInAutoCommit)) {
            List<CountedCharges> nodes = List.of(first.bean(CountedCharges.class), second.bean(CountedCharges.class));

            // The conflict happens within one statement of the server, so only repetition brings it about.
            for (int round = 0; round < 5; round++) {
                CountedCharges.assertEachRunsOnceInGroups(
                        (caller, order) -> nodes.get(caller % 2).charge(order));
            }
        }
    }

    private static Application groupingNode(String url, boolean reservesInAutoCommit) {
        Map<String, String> settings = Map.of(
                "idempotent.datasource", "default",
                "idempotent.sql.group-reservations", "true",
                "idempotent.sql.auto-commit-reservation", String.valueOf(reservesInAutoCommit));
        return Application.startNode(
                TestDatabase.MARIADB,
                JtaServer.pool(url, 10),
                settings,
                CountedCharges.class,
                CountedCharges.Provider.class);
    }
}
