// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Test;

import static io.idempotent.outbox.OutboxContract.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

@IdempotentTest
class TenantsTest {
    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

    @Inject
    Shop shop;

    @Inject
    Subscriber subscriber;

    @Inject
    PendingMessages pending;

    @Inject
    Tenants tenants;

    @Test
    void handler_runsAsTheTenantWhoAddedTheMessage() throws Exception {
        Map<String, Optional<String>> seen = new ConcurrentHashMap<>();
        subscriber.react((id, _) -> seen.put(id, tenants.tenant()));

        String north = tenants.callAs("north", () -> shop.place("A"));
        String south = tenants.callAs("süd", () -> shop.place("A"));
        String none = shop.place("A");

        pending.awaitDelivery(LIMIT);
        assertThat(seen)
                .isEqualTo(Map.of(north, Optional.of("north"), south, Optional.of("süd"), none, Optional.empty()));
    }

    @Test
    void switchToAnotherTenant_deliversNothing() {
        ScopedValue.where(TENANT, "confused").run(() -> shop.place("A"));

        Eventually.holds(LIMIT, () -> pending.oldest(1).getFirst().failures() > 0);
        assertThat(subscriber.orders()).isEmpty();
    }

    @ApplicationScoped
    static class Tenants implements TenantResolver, TenantSwitch {
        @Override
        public Optional<String> tenant() {
            return TENANT.isBound() ? Optional.of(TENANT.get()) : Optional.empty();
        }

        @Override
        public <T> T callAs(String tenant, Callable<T> task) throws Exception {
            return ScopedValue.where(TENANT, tenant.replace("confused", "other"))
                    .call(task::call);
        }
    }
}
