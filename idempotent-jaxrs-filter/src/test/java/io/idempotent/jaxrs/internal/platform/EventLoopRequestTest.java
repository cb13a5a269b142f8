// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EventLoopRequestTest {
    public static class Handler {
        boolean cancellable = true;

        public void setCancellable(boolean cancellable) {
            this.cancellable = cancellable;
        }
    }

    @Test
    void cancellableHandler_isSwitchedOff() {
        Handler handler = new Handler();
        EventLoopRequest.disableCancellation(handler);
        assertThat(handler.cancellable).isFalse();
    }

    @Test
    void handlerOfOlderQuarkus_doesNotFailTheRequest() {
        assertThatNoException().isThrownBy(() -> EventLoopRequest.disableCancellation(new Object()));
    }

    /** These tests run without Quarkus. */
    @Test
    void missingMemberOfQuarkus_failsTheStartupCheck() {
        assertThatThrownBy(DirectWriters::checkVersion).hasMessageContaining("IDEMPOTENT-484");
    }
}
