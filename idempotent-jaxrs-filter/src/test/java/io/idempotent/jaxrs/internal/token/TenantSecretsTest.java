// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.token;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.internal.support.settings.HttpSettings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.spi.Bytes;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With a database per tenant, each tenant's database has its own secret. */
class TenantSecretsTest {
    private final AtomicReference<String> tenant = new AtomicReference<>();

    private Tokens node() {
        HttpBridge bridge = new HttpBridge() {
            @Override
            public Optional<String> tenant() {
                return Optional.of(tenant.get());
            }

            @Override
            public HttpSettings settings() {
                return SettingsReader.read(_ -> Optional.empty()).http();
            }

            @Override
            public Bytes secret(String name) {
                return Bytes.of(tenant.get().repeat(8).getBytes(StandardCharsets.UTF_8));
            }
        };
        return new Tokens(bridge);
    }

    @Test
    void token_isAcceptedByANodeThatServedOtherTenantsFirst() {
        Tokens one = node();
        Tokens other = node();
        tenant.set("north");
        one.mint("ann", Optional.empty());
        tenant.set("west");
        other.mint("ann", Optional.empty());

        tenant.set("south");
        String token = one.mint("ann", Optional.empty());

        assertThat(other.verify(token, "ann", "pay").key())
                .isEqualTo(one.verify(token, "ann", "pay").key());
    }
}
