// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ProblemTest {
    @Test
    void textOfAUser_cannotBeginALineOfTheLog() {
        Problem problem = new Problem(Message.NO_STORE, "a\r\nSEVERE b", "c\u2028d\te");

        assertThat(problem).hasToString("IDEMPOTENT-204 a SEVERE b: c d e");
    }
}
