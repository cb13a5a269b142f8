// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotent;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code idempotent.suppress-checks} turns off one check for one class. */
class SuppressedChecksTest {
    private static final String SETTING = "idempotent.suppress-checks";

    @ApplicationScoped
    static class CallsItself {
        @Idempotent(key = "#{order}")
        void pay(String order) {}

        void all(String order) {
            pay(order);
        }
    }

    @ApplicationScoped
    static class AlsoCallsItself {
        @Idempotent(key = "#{order}")
        void pay(String order) {}

        void all(String order) {
            pay(order);
        }
    }

    @ApplicationScoped
    static class Once {
        private final AtomicInteger runs = new AtomicInteger();

        @Idempotent(key = "migration")
        int migrate(String node) {
            return runs.incrementAndGet();
        }
    }

    @ApplicationScoped
    static class NoKey {
        @Idempotent
        void pay(String order) {}
    }

    @Test
    void error_isSuppressedForTheNamedClassAndNumberOnly() {
        String list = CallsItself.class.getName() + ":151, " + AlsoCallsItself.class.getName() + ":150";
        assertThat(Refusal.of(Refusal.memoryAnd(SETTING, list), CallsItself.class, AlsoCallsItself.class))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-151 " + AlsoCallsItself.class.getName() + "#pay");
    }

    @Test
    void suppressedCheck_staysSuppressedAtStartupAndInCalls() {
        String entry = Once.class.getCanonicalName() + ":IDEMPOTENT-160";
        try (Application application = Application.start(Refusal.memoryAnd(SETTING, entry), Once.class);
                LogBook log = LogBook.open()) {
            Once once = application.bean(Once.class);
            assertThat(once.migrate("a")).isEqualTo(once.migrate("b")).isOne();
            assertThat(log.warnings()).isEmpty();
        }
    }

    @Test
    void errorWithoutWhichTheOperationCannotWork_stays_andIsReportedOnce() {
        assertThat(Refusal.of(Refusal.memoryAnd(SETTING, NoKey.class.getName() + ":110"), NoKey.class))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-110 ")
                .containsOnlyOnce("cannot suppress this error");
    }

    @Test
    void warning_isLoggedOnce_unlessSuppressedForItsClassOrOperation() {
        Findings findings = new Findings(SettingsReader.read(
                name -> Optional.of("shop.Desk:180,orders:pay:180").filter(list -> name.equals(SETTING))));
        try (LogBook log = LogBook.open()) {
            for (String place : List.of(
                    "shop.Desk#pay(Order)",
                    "shop.Desk",
                    "operation 'orders:pay'",
                    "shop.Desk2#pay()",
                    "shop.Desk2#pay()")) {
                findings.warn(new Problem(Message.UNUSED_OVERRIDE, place, "risky"));
            }
            assertThat(log.warnings()).containsExactly(Refusal.message(180, "shop.Desk2#pay()", "risky"));
        }
    }
}
