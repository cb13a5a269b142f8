// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.List;
import java.util.Map;

import io.idempotent.IdempotencyException;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Batches whose keys are claimed in a database. */
@OnDatabases({TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB, TestDatabase.DERBY, TestDatabase.HSQLDB})
class SqlBatchTest extends CallResultsContract {
    @Parameter
    TestDatabase database;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() {
        application = Application.start(database, settings(Map.of("idempotent.datasource", "default")), BEANS);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        application.close();
    }

    /** Derby rolls back a transaction that has waited too long for a lock. */
    @Override
    Class<? extends IdempotencyException> inProgress() {
        return database == TestDatabase.DERBY ? TransactionLostException.class : super.inProgress();
    }

    @Test
    void expiredAndReleasedRecords_giveWay() throws Exception {
        batch("expired");
        application.execute("UPDATE idempotency_reservation SET expires_at = 0");
        single("done");
        assertThatThrownBy(() -> book.key("released").run(() -> {
                    throw new IllegalStateException("rolls back");
                }))
                .hasMessage("rolls back");

        assertThat(batch("released", "done", "new", "expired")).containsExactly("released", "new", "expired");
    }

    @Test
    void duplicateThatAnOpenBatchHasMet_isNotInProgress() throws Exception {
        batch("done");
        try (OtherThread other = new OtherThread()) {
            other.runs(() -> {
                transaction().begin();
                batch("done");
            });
            try {
                assertThat(batch("a", "done", "b")).containsExactly("a", "b");
            } finally {
                other.runs(transaction()::commit);
            }
        }
    }

    @Test
    void failedItems_andCallsWithoutAKey_leaveNoRecord() throws Exception {
        book = builder().optionalKey().build();
        application.execute("DELETE FROM idempotency_reservation");

        each(at("x", Integer::parseInt), "a", "x", "");
        single("");

        assertThat(application.number("SELECT COUNT(*) FROM idempotency_reservation"))
                .isOne();
    }

    @Test
    void keysOfAnyCharacters_areClaimed() throws Exception {
        String[] orders = {"NULL,NULL", "a,b", "{\"x\\}", "\u00e4\ud83d\ude00", "'"};

        assertThat(book.runBatch(List.of(orders), book::key, order -> {})).containsExactly(orders);
        assertThat(batch(orders)).isEmpty();
    }
}
