// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.scenarios;

import java.time.Duration;
import java.util.List;

import io.idempotent.calls.scenarios.ChaosRun.Guard;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Soak;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Payment providers deliver events several times while everything around them fails; afterwards the ledger and the
 * results must agree that each event was booked once. Each broken guard shows that the run would find a second booking.
 */
@Tag("slow")
@Tag("mariadb")
class ChaosTest {
    private static final Duration SHORT = Duration.ofSeconds(6);
    private static final Duration LENGTH = Soak.length(SHORT, Duration.ofMinutes(3));
    private static final int MOST_TRIES = 40;

    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB"})
    void everyEvent_isBookedOnce(TestDatabase database) throws Exception {
        assertThat(violations(database, LENGTH, Guard.SOUND)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"DERBY", "HSQLDB", "H2_ORACLE"})
    @Tag("nightly")
    void everyEvent_isBookedOnce_withThePortableDialect(TestDatabase database) throws Exception {
        assertThat(violations(database, SHORT.multipliedBy(2), Guard.SOUND)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SOUND")
    void brokenGuard_isNoticed(Guard guard) throws Exception {
        List<String> violations = List.of();
        for (int i = 0; i < MOST_TRIES && violations.isEmpty(); i++) {
            violations = violations(TestDatabase.POSTGRESQL, SHORT.dividedBy(2), guard);
        }
        assertThat(violations).isNotEmpty();
    }

    private static List<String> violations(TestDatabase database, Duration length, Guard guard) throws Exception {
        try (ChaosRun run = new ChaosRun(database, guard)) {
            return run.violationsAfter(length);
        }
    }
}
