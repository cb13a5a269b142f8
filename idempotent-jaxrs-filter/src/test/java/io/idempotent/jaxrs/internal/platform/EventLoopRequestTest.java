// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EventLoopRequestTest {
    /** These tests run without Quarkus. */
    @Test
    void missingMemberOfQuarkus_failsTheStartupCheck() {
        assertThatThrownBy(DirectWriters::checkVersion).hasMessageContaining("IDEMPOTENT-484");
    }
}
