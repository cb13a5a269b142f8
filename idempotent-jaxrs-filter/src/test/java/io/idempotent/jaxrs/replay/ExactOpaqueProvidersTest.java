// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/** With the defaults of 1.2, a response that a running node has not sent is never rebuilt. */
@Tag("slow")
class ExactOpaqueProvidersTest extends OpaqueProvidersContract {
    ExactOpaqueProvidersTest() {
        super("1.2");
    }

    @Override
    void assertRetryOfUnsentResponse(String method, String retry) {
        assertThat(retry).contains("answer-gone");
    }
}
