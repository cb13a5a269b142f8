// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.transaction.Transactional;

import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.CallResult.Status.FAILED;
import static io.idempotent.CallResult.Status.RAN;
import static io.idempotent.CallResult.Status.REPLAYED;
import static org.assertj.core.api.Assertions.assertThat;

/** A runtime without a transaction manager ignores {@link Transactional}, so nothing can roll back. */
@Tag("slow")
class BatchWithoutTransactionsTest {
    static final class NoTransactions implements Extension {
        void ignore(@Observes ProcessAnnotatedType<ContainerTransactions> type) {
            type.configureAnnotatedType().methods().forEach(method -> method.remove(Transactional.class::isInstance));
        }
    }

    @Test
    void partialBatch_runsNoItemTwice() throws Exception {
        try (Application application = Application.start(
                Map.of("idempotent.store", "memory"), weld -> weld.addExtension(new NoTransactions()))) {
            IdempotentOperation<Void> send = application
                    .bean(Idempotency.class)
                    .operation("send")
                    .optionalKey()
                    .build();
            List<String> sent = new ArrayList<>();

            List<CallResult<String>> results = send.runEach(List.of("", "a", "bad", "a", "b"), send::key, item -> {
                if (item.equals("bad")) {
                    throw new Exception("not sent");
                }
                sent.add(item);
            });

            assertThat(sent).containsExactly("", "a", "b");
            assertThat(results).map(CallResult::status).containsExactly(RAN, RAN, FAILED, REPLAYED, RAN);
            assertThat(send.key("bad").runWithStatus(() -> {})).isEqualTo(RAN);
        }
    }
}
