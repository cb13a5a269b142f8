// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import com.shop.Payroll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With the defaults of 1.0, working programs keep their replays behind an opaque provider. */
@Tag("slow")
class LenientReplayTest extends OpaqueProvidersContract {
    LenientReplayTest() {
        super("1.0");
    }

    @Test
    void unsentResponse_andOtherCallers_keepTheirReplays() {
        for (String keyType : KEY_TYPES) {
            assertThat(afterUnsent(keyType + "/open")).isEqualTo(plain("open"));
        }
        assertThat(forAnotherUser("open")).isEqualTo(plain("open"));
        assertThat(server.bean(Payroll.ByArgument.class).open("other").name).isEqualTo("Ann");
    }
}
