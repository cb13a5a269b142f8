// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job.timer;

import java.time.Duration;
import java.util.Optional;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class CalendarFieldsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */10 * * * * ?        | PT10S
            0 0/7 * * * ?         | PT4M
            0 5,35 9-17 ? * 2-6   | PT30M
            0 0 22-2 * * ?        | PT1H
            0 0 1,23 * * ?        | PT2H
            30 4 * * *            | P1D
            0 30 4 ? * MON-FRI    | P1D
            0 30 4 ? * SUN        | P7D
            0 30 4 L * ? 2030     | P31D
            0 30 4 1 * SUN        | P1D
            */0 * * * * ?         |
            off                   |
            """)
    void interval_isTheLeastTimeBetweenTwoTicks(String cron, Duration interval) {
        assertThat(CalendarFields.ofCron(cron)).isEqualTo(Optional.ofNullable(interval));
    }
}
