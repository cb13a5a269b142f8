// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** An override in the configuration is applied, or the log says that it is not. */
class OverridesTest {
    private static final String RUN_AGAIN = "RUN_AGAIN";

    static class Base {
        private final AtomicInteger runs = new AtomicInteger();

        public int pay(String order) {
            return runs.incrementAndGet();
        }
    }

    @ApplicationScoped
    @Idempotent(key = "#{order}")
    static class Sub extends Base {}

    private static int secondResult(Map<String, String> overrides) {
        Map<String, String> settings = new HashMap<>(Refusal.MEMORY);
        overrides.forEach((place, value) -> settings.put(place + "/Idempotent/whenSucceeded", value));
        try (Application application = Application.start(settings, Sub.class)) {
            application.bean(Sub.class).pay("A-1");
            return application.bean(Sub.class).pay("A-1");
        }
    }

    @Test
    void inheritedMethod_isOverriddenUnderTheDeclaringOrTheAnnotatedClass() {
        try (LogBook log = LogBook.open()) {
            for (String place :
                    List.of(Base.class.getName() + "/pay", Base.class.getName(), Sub.class.getName() + "/pay")) {
                assertThat(secondResult(Map.of(place, RUN_AGAIN))).as(place).isEqualTo(2);
            }
            assertThat(log.warnings()).noneMatch(warning -> warning.contains("IDEMPOTENT-180"));
        }
    }

    @Test
    void overrideOfAnInactiveProfile_isNotLogged() {
        try (LogBook log = LogBook.open()) {
            assertThat(secondResult(Map.of(
                            "%staging." + Sub.class.getName() + "/pay",
                            RUN_AGAIN,
                            "%staging.shop.StandIn/pay",
                            RUN_AGAIN)))
                    .isOne();
            assertThat(log.warnings()).noneMatch(warning -> warning.contains("IDEMPOTENT-180"));
        }
    }

    @Test
    void annotatedClass_takesPrecedence() {
        assertThat(secondResult(
                        Map.of(Base.class.getName() + "/pay", RUN_AGAIN, Sub.class.getName() + "/pay", "REPLAY")))
                .isOne();
    }

    @Test
    void misspelledClassOrMethod_isLogged() {
        try (LogBook log = LogBook.open()) {
            assertThat(secondResult(Map.of("shop.Dsek/pay", RUN_AGAIN, Sub.class.getName() + "/pya", RUN_AGAIN)))
                    .isOne();
            assertThat(log.warnings())
                    .filteredOn(warning -> warning.startsWith("IDEMPOTENT-180 "))
                    .satisfiesExactlyInAnyOrder(
                            warning -> assertThat(warning).contains("shop.Dsek/pay/Idempotent/whenSucceeded"),
                            warning -> assertThat(warning).contains("Sub/pya/Idempotent/whenSucceeded"));
        }
    }
}
