// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.testkit;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyedCall;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Application;
import io.idempotent.testing.TestDatabase;

/** Runs a test's code in idempotent methods with each transaction boundary. */
@ApplicationScoped
class TrialShop {
    @Transactional
    @Idempotent(
            name = "place",
            key = "#{id}",
            payload = {})
    public void place(String id, KeyedCall.Action work) throws Exception {
        work.run();
    }

    @Transactional
    @Idempotent(
            name = "claim",
            key = "#{id}",
            durability = Durability.CLAIMED,
            payload = {})
    public void claim(String id, KeyedCall.Action work) throws Exception {
        work.run();
    }

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Idempotent(
            name = "reserve",
            key = "#{id}",
            payload = {})
    public void reserve(String id, KeyedCall.Action work) throws Exception {
        work.run();
    }

    @Transactional
    @Idempotent(name = "price", key = "#{id}", payload = "#{amount}", whenSucceeded = WhenSucceeded.REJECT)
    public void price(String id, long amount, KeyedCall.Action work) throws Exception {
        work.run();
    }

    @Idempotent(
            name = "send",
            key = "#{id}",
            recovery = Recovery.RETRY,
            payload = {})
    public void send(String id, KeyedCall.Action work) throws Exception {
        work.run();
    }

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Idempotent(
            name = "charge",
            key = "#{id}",
            recovery = Recovery.RECONCILE,
            payload = {})
    public void charge(String id, KeyedCall.Action work) throws Exception {
        work.run();
    }

    @Transactional
    @Idempotent(name = "tick", key = "tick", period = "1h")
    public void tick(KeyedCall.Action work) throws Exception {
        work.run();
    }

    @Idempotent(name = "send-later", key = "#{id}", recovery = Recovery.RETRY)
    public CompletionStage<Void> sendLater(String id, Runnable work) {
        return CompletableFuture.runAsync(work);
    }

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void commitAlone(KeyedCall.Action work) throws Exception {
        work.run();
    }

    /** Takes every charge for done, and books nothing. */
    @ApplicationScoped
    @Reconciles("charge")
    static class Charges implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.happened(null, "the provider has it");
        }
    }

    static Application start(TestDatabase database, Class<?>... otherBeans) {
        Class<?>[] beans = Stream.concat(Stream.of(TrialShop.class, Charges.class), Stream.of(otherBeans))
                .toArray(Class<?>[]::new);
        Application application = Application.start(database, Map.of("idempotent.datasource", "default"), beans);
        application.execute("CREATE TABLE sale (id VARCHAR(40))");
        application.execute("CREATE TABLE stock (amount INT)");
        application.execute("INSERT INTO stock VALUES (100)");
        return application;
    }
}
