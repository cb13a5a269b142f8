// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.interceptors;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** A {@code @Retry} that the configuration has turned off repeats nothing, and so does not fail deployment. */
@Tag("slow")
class DisabledRetryTest {
    private static final String ALL_BUT_FALLBACK = "MP_Fault_Tolerance_NonFallback_Enabled";

    @ApplicationScoped
    static class Shipping {
        private final AtomicInteger tries = new AtomicInteger();

        @Transactional
        @Retry(jitter = 0)
        @Idempotent(name = "ship", key = "#{order}")
        public void ship(String order) {
            throw new IllegalStateException("try " + tries.incrementAndGet());
        }
    }

    @ApplicationScoped
    static class Billing {
        @Transactional
        @Fallback(fallbackMethod = "postpone")
        @Idempotent(name = "bill", key = "#{order}")
        public void bill(String order) {}

        void postpone(String order) {}
    }

    private static Application start(Class<?> bean, Map<String, String> switches) {
        Map<String, String> settings = new HashMap<>(switches);
        settings.put("idempotent.datasource", "default");
        return Application.startWithFaultTolerance(settings, bean);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ALL_BUT_FALLBACK,
                "smallrye.faulttolerance.enabled",
                "smallrye.faulttolerance.global.retry.enabled",
                "smallrye.faulttolerance.\"CLASS/ship\".retry.enabled",
                "CLASS/Retry/enabled"
            })
    void disabledRetry_deploys_andRunsOnce(String setting) {
        String name = setting.replace("CLASS", Shipping.class.getName());

        try (Application application = start(Shipping.class, Map.of(name, "false"))) {
            assertThatThrownBy(() -> application.bean(Shipping.class).ship("SO-1"))
                    .hasMessage("try 1");
        }
    }

    @Test
    void narrowerSetting_turnsTheRetryOnAgain() {
        assertThat(failureOf(Shipping.class, Map.of(ALL_BUT_FALLBACK, "false", "Retry/enabled", "true")))
                .contains("IDEMPOTENT-363");
    }

    @Test
    void fallback_staysOn() {
        assertThat(failureOf(Billing.class, Map.of(ALL_BUT_FALLBACK, "false"))).contains("IDEMPOTENT-379");
    }

    private static String failureOf(Class<?> bean, Map<String, String> switches) {
        return String.valueOf(catchThrowable(() -> start(bean, switches).close()));
    }
}
