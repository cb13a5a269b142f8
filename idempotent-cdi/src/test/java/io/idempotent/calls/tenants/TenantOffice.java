// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.tenants;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Default;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.calls.CountedCharges;
import io.idempotent.calls.Ledger;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Application;
import io.idempotent.testing.RoutedTenants;

/** What each tenant of a multi-tenant application does. */
@ApplicationScoped
public class TenantOffice {
    @Inject
    Ledger ledger;

    static Class<?>[] beansWith(Class<?>... more) {
        return Stream.concat(Stream.of(TenantOffice.class, Bank.class, Ledger.class), Stream.of(more))
                .toArray(Class<?>[]::new);
    }

    /** Returns a call for {@link CountedCharges} that spreads the orders over the tenants. */
    static BiConsumer<Integer, String> chargesOf(List<String> tenants, Application application) {
        CountedCharges charges = application.bean(CountedCharges.class);
        return (caller, order) -> {
            String tenant = tenants.get(caller / 2 % tenants.size());
            RoutedTenants.as(tenant, Executors.callable(() -> charges.charge(order)));
        };
    }

    static String entry(String invoice) {
        return RoutedTenants.current().orElse("nobody") + "/" + invoice;
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "book", key = "#{invoice}")
    String book(String invoice) throws SQLException {
        ledger.add(entry(invoice));
        return entry(invoice);
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "claim", key = "#{invoice}", durability = Durability.CLAIMED)
    String claim(String invoice) throws SQLException {
        ledger.add(entry(invoice));
        return entry(invoice);
    }

    @Idempotent(name = "export", key = "#{job}", lease = "PT3S", recovery = Recovery.RETRY)
    public String export(String job, Callable<String> work) throws Exception {
        return work.call();
    }

    @Idempotent(
            name = "send",
            key = "#{mail}",
            recovery = Recovery.RETRY,
            payload = {})
    CompletionStage<String> send(String mail, CompletionStage<String> sent) {
        return sent;
    }

    @Idempotent(name = "charge", key = "#{order}", recovery = Recovery.RECONCILE)
    String charge(String order) {
        throw new IllegalStateException("the bank did not respond");
    }

    /** Knows all orders but those that begin with "lost". */
    @ApplicationScoped
    @Default
    @Reconciles("charge")
    static class Bank implements Reconciler {
        private final Map<List<String>, Optional<String>> threadTenants = new ConcurrentHashMap<>();

        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            String tenant = attempt.tenant().orElse("nobody");
            threadTenants.put(List.of(tenant, attempt.key()), RoutedTenants.current());
            return attempt.key().startsWith("lost")
                    ? Verdict.unknown("not found yet")
                    : Verdict.happened("charged " + tenant, "found");
        }

        /** The tenant of the thread that asked. */
        Optional<String> askedAs(String tenant, String order) {
            return threadTenants.get(List.of(tenant, order));
        }
    }
}
