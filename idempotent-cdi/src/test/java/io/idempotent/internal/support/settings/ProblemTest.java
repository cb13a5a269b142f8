// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ProblemTest {
    @Test
    void textOfAUser_cannotBeginALineOfTheLog() {
        Problem problem = new Problem(Message.NAME_LENGTH, "a\r\nSEVERE b", "c\u2028d\te");

        assertThat(problem).hasToString("IDEMPOTENT-101 a SEVERE b: c d e");
    }

    @Test
    void pageOfTheMessage_followsTheText_asOneSentence() {
        String printed = "IDEMPOTENT-201 a: is wrong. See docs/reference/settings.md";

        assertThat(new Problem(Message.INVALID_SETTING, "a", "is wrong")).hasToString(printed);
        assertThat(new Problem(Message.INVALID_SETTING, "a", "is wrong.")).hasToString(printed);
    }
}
