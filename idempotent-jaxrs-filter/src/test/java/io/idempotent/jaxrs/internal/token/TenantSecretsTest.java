// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.token;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import jakarta.enterprise.inject.Instance;

import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.internal.support.settings.HttpSettings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.TenantResolver;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With a database per tenant, each tenant's database has its own secret. */
class TenantSecretsTest {
    private final AtomicReference<String> tenant = new AtomicReference<>();

    @SuppressWarnings("unchecked")
    private Tokens node() {
        TenantResolver resolver = () -> Optional.of(tenant.get());
        HttpBridge bridge = new HttpBridge() {
            @Override
            public HttpSettings settings() {
                return SettingsReader.read(_ -> Optional.empty()).http();
            }

            @Override
            public Bytes secret(String name) {
                return Bytes.of(tenant.get().repeat(8).getBytes(StandardCharsets.UTF_8));
            }
        };
        return new Tokens(
                bridge,
                stub(
                        Instance.class,
                        Map.of("isUnsatisfied", () -> false, "isAmbiguous", () -> false, "get", () -> resolver)));
    }

    private static <T> T stub(Class<T> type, Map<String, Supplier<?>> results) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> results.get(method.getName()).get()));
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
