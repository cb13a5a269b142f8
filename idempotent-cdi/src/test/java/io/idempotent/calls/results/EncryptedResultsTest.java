// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.util.List;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.testing.Application;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The codec that the manual of 1.0.0 had users copy leaves nothing in the clear. */
class EncryptedResultsTest {
    public record Card(String owner, String number) {}

    @ApplicationScoped
    static class Cards {
        @Transactional
        @Idempotent(name = "card", key = "#{order}", replayOn = CheckedBusinessException.class)
        public Card card(String order) throws CheckedBusinessException {
            if (order.equals("rejected")) {
                throw new CheckedBusinessException("TOPSECRET");
            }
            return new Card("A", "TOPSECRET");
        }
    }

    @Test
    void resultsAndExceptions_areStoredEncrypted_andReplayed() throws Exception {
        try (RedisProcess redis = RedisProcess.started();
                Application application = Application.start(
                        Map.of(
                                "idempotent.datasource",
                                "default",
                                "idempotent.redis.address",
                                redis.address(),
                                "results.key",
                                "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="),
                        EncryptedResults.class,
                        Cards.class)) {
            Cards cards = application.bean(Cards.class);
            for (int call = 0; call < 2; call++) {
                assertThat(cards.card("1")).isEqualTo(new Card("A", "TOPSECRET"));
                assertThatThrownBy(() -> cards.card("rejected"))
                        .isInstanceOf(CheckedBusinessException.class)
                        .hasMessage("TOPSECRET");
            }
            assertThat(application.number("SELECT COUNT(*) FROM idempotency_reservation WHERE result IS NOT NULL"))
                    .isEqualTo(2);
            assertThat(application.number("SELECT COUNT(*) FROM idempotency_reservation"
                            + " WHERE LOCATE('TOPSECRET', UTF8TOSTRING(result)) > 0"))
                    .isZero();
            for (String key : redis.keys("*")) {
                List<String> stored = redis.command("GET", key);
                assertThat(String.join("", stored)).isNotEmpty().doesNotContain("TOPSECRET");
            }
        }
    }
}
