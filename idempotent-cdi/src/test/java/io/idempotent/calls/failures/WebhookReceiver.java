// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.failures;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** One method for each way to have a transaction. Each runs what the test passes. */
@ApplicationScoped
class WebhookReceiver {

    @Transactional
    @Idempotent(key = "#{event}")
    String required(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Transactional(TxType.REQUIRES_NEW)
    @Idempotent(key = "#{event}")
    String requiresNew(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Transactional
    @Idempotent(key = "#{event}", durability = Durability.CLAIMED)
    String claimed(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Transactional(dontRollbackOn = IOException.class)
    @Idempotent(key = "#{event}")
    String committing(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Transactional
    @Idempotent(key = "#{event}", replayOn = IOException.class)
    String replaying(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(key = "#{event}")
    String rollingBack(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Transactional
    @Idempotent(name = "reconciled-webhook", key = "#{event}", recovery = Recovery.RECONCILE)
    String reconciled(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Idempotent(key = "#{event}", recovery = Recovery.RETRY)
    String withoutTransaction(String event, Callable<String> work) throws Exception {
        return work.call();
    }

    @Transactional
    @Idempotent(key = "#{event}", recovery = Recovery.RETRY)
    CompletionStage<String> staged(String event, Callable<CompletionStage<String>> work) throws Exception {
        return work.call();
    }

    /** The test plays the container, which begins an EJB's transaction before all interceptors. */
    @Stateless
    @ApplicationScoped
    static class Ejb {
        @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
        @Idempotent(key = "#{event}")
        public String requiresNew(String event, Callable<String> work) throws Exception {
            return work.call();
        }

        @Idempotent(key = "#{event}")
        public String required(String event, Callable<String> work) throws Exception {
            return work.call();
        }
    }

    @MessageDriven
    @ApplicationScoped
    static class Listener {
        @Idempotent(key = "#{event}")
        public String onMessage(String event, Callable<String> work) throws Exception {
            return work.call();
        }
    }

    @ApplicationScoped
    @Reconciles("reconciled-webhook")
    static class Undecided implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.unknown("the provider is down");
        }
    }
}
