// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.util.concurrent.atomic.AtomicReference;

import net.gateway.Filters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** With the defaults of 1.1, only a sent response is replayed behind an opaque provider. */
@Tag("slow")
class StrictReplayTest extends OpaqueProvidersContract {
    StrictReplayTest() {
        super("1.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"entity", "response", "interceptorStream", "exception"})
    void unsentResponse_andAnotherCaller_areGone(String method) {
        for (String keyType : KEY_TYPES) {
            assertThat(afterUnsent(keyType + "/" + method)).contains("answer-gone");
        }
        assertThat(forAnotherUser(method)).contains("answer-gone");
        assertThat(String.join(" ", log.messages())).contains("IDEMPOTENT-481", "IDEMPOTENT-482");
    }

    @Test
    void duplicateBeforeTheResponse_isInProgress() {
        AtomicReference<String> duplicate = new AtomicReference<>();
        Filters.beforeResponse = () -> {
            Filters.beforeResponse = () -> {};
            duplicate.set(send(request("argument/entity", "early")));
        };

        assertThat(send(request("argument/entity", "early"))).isEqualTo(plain("entity"));
        assertThat(duplicate.get()).contains("in-progress");
    }

    @Test
    void anonymousCallers_areToldApartByTheirHeaders() {
        send(anonymous("argument/open", "shared").headers("X-Api-Key", "a", "X-Retry-Count", "0"));

        assertThat(send(anonymous("argument/open", "shared").headers("X-Api-Key", "a", "X-Retry-Count", "1")))
                .startsWith("200");
        assertThat(send(anonymous("argument/open", "shared").headers("X-Api-Key", "b")))
                .contains("answer-gone");
    }
}
