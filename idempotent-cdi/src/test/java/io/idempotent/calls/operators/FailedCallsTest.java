// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.IdempotentOperation;
import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;

/** The list of failed calls finds them behind more than one page of calls that have ended as their method expects. */
@OnDatabases({TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB, TestDatabase.DERBY, TestDatabase.HSQLDB})
class FailedCallsTest {
    private static final String DECLINED = IllegalStateException.class.getName();

    @Parameter
    TestDatabase database;

    @Test
    void failuresBehindManyDeclinedCalls_areListedNewestFirst() throws Exception {
        try (Application application = Application.start(database, Map.of("idempotent.datasource", "default"))) {
            Idempotency idempotency = application.bean(Idempotency.class);
            idempotency
                    .operation("charge")
                    .replayOn(IllegalStateException.class)
                    .build()
                    .key("first")
                    .run(() -> {});
            IdempotentOperation<Void> refund = idempotency.operation("refund").build();
            List<String> keys =
                    IntStream.range(0, 1100).mapToObj(number -> "k" + number).toList();
            refund.runBatch(keys, refund::key, key -> {});
            // The stored outcomes stand for HTTP responses, whose kind does not show whether the exception was
            // expected.
            application.execute("UPDATE idempotency_reservation SET failure_note = '" + DECLINED
                    + "', operation = 'charge', handled_at = 5 WHERE operation = 'refund'");
            application.execute(
                    "UPDATE idempotency_reservation SET operation = 'refund', handled_at = 1 WHERE key_text = 'k7'");
            application.execute(
                    "UPDATE idempotency_reservation SET failure_note = 'java.lang.Error', handled_at = 2 WHERE key_text = 'k8'");
            IdempotencyRecords records = application.bean(IdempotencyRecords.class);

            assertThat(records.failed(10))
                    .extracting(IdempotencyRecord::operation)
                    .containsExactly("charge", "refund");
            assertThat(records.failed(1))
                    .singleElement()
                    .satisfies(call -> assertThat(call.failure()).hasValue("java.lang.Error"));

            application.execute("UPDATE idempotency_reservation SET operation = 'refund' WHERE handled_at = 5");

            assertThat(records.failed(2000)).hasSize(1100).doesNotHaveDuplicates();
        }
    }
}
