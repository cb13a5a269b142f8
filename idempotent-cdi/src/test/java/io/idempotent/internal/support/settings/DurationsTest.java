// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.time.Duration;
import java.time.format.DateTimeParseException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({
        "500ms, PT0.5S",
        "0s, PT0S",
        "90s, PT1M30S",
        "5m, PT5M",
        "12h, PT12H",
        "7d, P7D",
        "999999999999d, P999999999999D"
    })
    void bothNotations_areRead(String text, String iso) {
        assertThat(Durations.parse(text)).isEqualTo(Durations.parse(iso)).isEqualTo(Duration.parse(iso));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0s", "1500ms", "90s", "5m", "36h", "3650d", "PT-1S", "PT0.0001S", "PT2562047788015215H0.5S"})
    void format_writesWhatWasRead(String text) {
        assertThat(Durations.format(Durations.parse(text))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"PT1H, 1 hour", "PT1H30M, 90 minutes", "PT24H, 1 day", "P14D, 14 days", "PT1S, 1 second"})
    void spellOut_usesTheLargestWholeUnit(Duration duration, String words) {
        assertThat(Durations.spellOut(duration)).isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"30", "0", "s", "6M", "1w", "-5s", "1.5h", "1h30m", "30 s", "99999999999999999999d"})
    void anythingElse_isRejected(String text) {
        assertThatThrownBy(() -> Durations.parse(text)).isInstanceOf(DateTimeParseException.class);
    }
}
