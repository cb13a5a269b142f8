// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import io.idempotent.testing.DefaultsLevel;
import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/** With exact replay, a response that a running node has not sent is never rebuilt. */
@Tag("slow")
class ExactOpaqueProvidersTest extends OpaqueProvidersContract {
    ExactOpaqueProvidersTest() {
        super(DefaultsLevel.NEWEST);
    }

    @Override
    void assertRetryOfUnsentResponse(String method, String retry) {
        assertThat(retry).contains("answer-gone");
    }
}
