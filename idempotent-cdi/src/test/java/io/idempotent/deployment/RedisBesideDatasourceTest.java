// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Beside a datasource, Redis is the only store of a transactional method only if that method says so. */
class RedisBesideDatasourceTest {
    @ApplicationScoped
    static class Undeclared {
        @Transactional
        @Idempotent(key = "#{order}")
        void pay(String order) {}
    }

    @ApplicationScoped
    static class Declared {
        int runs;

        @Transactional
        @Idempotent(key = "#{order}", durability = Durability.VOLATILE)
        int pay(String order) {
            return ++runs;
        }

        @Idempotent(key = "#{order}", recovery = Recovery.RETRY)
        void withoutTransaction(String order) {}

        @Transactional
        @Idempotent(key = "#{order}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        void lock(String order) {}
    }

    @Test
    void transactionalMethod_mustDeclareItsDurability() {
        try (RedisProcess redis = RedisProcess.started()) {
            Map<String, String> settings =
                    Map.of("idempotent.redis.address", redis.address(), "idempotent.suppress-checks", "");

            assertThatThrownBy(
                            () -> Application.start(settings, Undeclared.class).close())
                    .hasMessageContainingAll("IDEMPOTENT-624", "#pay", "durability = VOLATILE");
            try (Application application = Application.start(settings, Declared.class)) {
                Declared desk = application.bean(Declared.class);
                assertThat(desk.pay("1")).isEqualTo(desk.pay("1")).isNotEqualTo(desk.pay("2"));
            }
        }
    }
}
