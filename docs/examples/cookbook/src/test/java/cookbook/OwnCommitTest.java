// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Other code begins the transaction, as a reader interceptor may, and the application commits it itself. */
@IdempotentTest
class OwnCommitTest {
    @Inject
    Samples samples;

    @Inject
    CommittingSamples committing;

    @Inject
    Ledger ledger;

    @Inject
    UserTransaction transaction;

    /** Commits before the library has recorded the result. */
    @ApplicationScoped
    static class CommittingSamples {
        @Inject
        Ledger ledger;

        @Inject
        UserTransaction transaction;

        @Idempotent(name = "commit-sample", key = "#{sample}", recovery = Recovery.RETRY)
        public String register(String sample) throws Exception {
            ledger.add(sample);
            transaction.commit();
            return UUID.randomUUID().toString();
        }
    }

    @Test
    void commitInTheInterceptor_isSafeToRetry() throws Exception {
        Retries.assertSafe(() -> register("S-1"), () -> ledger.rows("S-1"));
    }

    @Test
    void duplicate_getsTheResult_andAnotherSampleItsOwn() throws Exception {
        String first = register("S-1");

        assertEquals(first, register("S-1"));
        assertNotEquals(first, register("S-2"));
        assertEquals(1, ledger.rows("S-1"));
        assertEquals(1, ledger.rows("S-2"));
    }

    @Test
    void commitInTheMethod_underRetry_returnsAndReplaysTheResult() throws Exception {
        transaction.begin();
        String first = committing.register("S-1");

        assertEquals(first, committing.register("S-1"));
        assertEquals(1, ledger.rows("S-1"));
    }

    private String register(String sample) throws Exception {
        transaction.begin();
        return samples.register(sample);
    }
}
