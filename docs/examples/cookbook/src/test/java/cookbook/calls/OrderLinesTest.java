// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.sql.SQLException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenInProgress;
import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The outcomes of a request that calls a service method several times, in docs/tasks/existing-endpoint.md. */
class OrderLinesTest {
    @IdempotentTest
    abstract static class WithRequests {
        @Inject
        OrderLines lines;

        @Inject
        Ledger ledger;

        @BeforeEach
        void logIn(Login login) {
            login.as("ann");
        }

        void send(String key, String... articles) {
            for (int position = 1; position <= articles.length; position++) {
                lines.add(key, position, articles[position - 1]);
            }
        }
    }

    @Nested
    class PositionInTheKey extends WithRequests {
        @Test
        void eachLineIsAddedOnce_andAnotherRequestHasItsOwn() throws SQLException {
            send("K-1", "tea", "tea", "milk");
            send("K-1", "tea", "tea", "milk");
            assertEquals(2, ledger.rows("tea"));
            assertEquals(1, ledger.rows("milk"));

            send("K-2", "milk");
            assertEquals(2, ledger.rows("milk"));
        }

        @Test
        void requestsWithoutAKey_addAllTheirLines() throws SQLException {
            send(null, "tea", "tea");
            send(null, "tea");

            assertEquals(3, ledger.rows("tea"));
        }
    }

    /** The manual warns of this mistake. */
    @Nested
    @IdempotentTest(exclude = OrderLines.class)
    class HeaderAloneAsTheKey extends WithRequests {
        @ApplicationScoped
        static class Wrong extends OrderLines {
            @Override
            @Transactional
            @Idempotent(
                    name = "add-line-by-header",
                    type = KeyType.OPTIONAL_PARAM,
                    key = "#{key}",
                    payload = "#{article}",
                    includePrincipal = true,
                    whenInProgress = WhenInProgress.WAIT)
            public void add(String key, int position, String article) {
                super.add(key, position, article);
            }
        }

        @Test
        void equalLine_isDropped() throws SQLException {
            send("K-1", "tea", "tea");

            assertEquals(1, ledger.rows("tea"));
        }

        @Test
        void otherLine_isRejectedAfterTheFirstHasCommitted() throws SQLException {
            IdempotencyException rejection = assertThrows(IdempotencyException.class, () -> send("K-1", "tea", "milk"));

            assertEquals(422, rejection.refusal().status());
            assertEquals(1, ledger.rows("tea"));
            assertEquals(0, ledger.rows("milk"));
        }
    }
}
