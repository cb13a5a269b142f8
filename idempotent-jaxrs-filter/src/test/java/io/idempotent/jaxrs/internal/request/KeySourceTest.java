// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

import io.idempotent.jaxrs.fixtures.Deliveries;
import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.spi.HttpSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class KeySourceTest {
    private static final HttpSettings STRICT = new HttpSettings(
            "Request-Id", false, Optional.empty(), 1, 1, Map.of(), Duration.ZERO, 1, Optional.empty(), true, 1);

    private static KeySource of(String method) throws NoSuchMethodException {
        return KeySource.of(Resource.of(Deliveries.class.getMethod(method, String.class), Deliveries.class), STRICT);
    }

    @Test
    void ownHeader_needsNoQuotes_althoughTheApiDoes() throws Exception {
        assertThat(of("api")).isEqualTo(new KeySource("Request-Id", true));
        assertThat(of("bare")).isEqualTo(new KeySource("X-Delivery", false));
    }
}
