// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotentOperation;
import io.idempotent.Refusal;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** MariaDB, MySQL and H2 commit before DDL. An item whose callback never ran must not count as done afterwards. */
@Tag("slow")
class CallsInBatchesTest {
    @Test
    void redeliveryOfAFailedBatch_booksItsItems() throws Exception {
        try (Application application = Application.start(Map.of("idempotent.datasource", "default"), Ledger.class);
                LogBook log = LogBook.open()) {
            application.execute(Ledger.table(application.database()));
            Ledger ledger = application.bean(Ledger.class);
            IdempotentOperation<Void> load =
                    application.bean(Idempotency.class).operation("load-lines").build();
            List<String> lines = List.of("L-71", "L-72", "L-73");

            assertThatThrownBy(() -> load.runBatch(lines, load::key, line -> {
                        application.execute("CREATE TABLE IF NOT EXISTS lines_2027(line INT)");
                        throw new IllegalStateException("bad line");
                    }))
                    .hasMessage("bad line");
            load.runBatch(lines, load::key, ledger::add);

            assertThat(application.number("SELECT COUNT(*) FROM ledger")).isEqualTo(3);
            assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-345"));
        }
    }

    /** As after a crash, nothing releases the claims meanwhile. */
    @Test
    void itemThatHasNotRunAfterDdl_isNeverReportedAsDone() throws Exception {
        try (Application application = Application.start(Map.of("idempotent.datasource", "default"), Ledger.class)) {
            IdempotentOperation<Void> load = application
                    .bean(Idempotency.class)
                    .operation("load-lines")
                    .lease(Duration.ofSeconds(1))
                    .maximumHold(Duration.ofSeconds(1))
                    .build();
            Supplier<Refusal> duplicate = () -> assertThrows(
                            IdempotencyException.class, () -> load.runBatch(List.of("L-75"), load::key, line -> {}))
                    .refusal();

            load.runBatch(List.of("L-74", "L-75"), load::key, line -> {
                application.execute("CREATE TABLE IF NOT EXISTS lines_2027(line INT)");
                Eventually.holds(
                        Duration.ofSeconds(30),
                        () -> CompletableFuture.supplyAsync(duplicate, task -> new Thread(task).start())
                                        .join()
                                == Refusal.FAILED);
            });

            assertThat(load.runBatch(List.of("L-74", "L-75"), load::key, line -> {}))
                    .isEmpty();
        }
    }
}
