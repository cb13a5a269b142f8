// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.interceptors;

import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;

/** Idempotent methods under MicroProfile Fault Tolerance. */
@ApplicationScoped
public class Retried {
    private final AtomicInteger tries = new AtomicInteger();

    @Inject
    Ledger ledger;

    @Inject
    Steps steps;

    /** All retries run in one transaction, so that a failed try must not spoil it. */
    @Transactional
    @Retry(maxRetries = 3, delay = 0, jitter = 0)
    @Idempotent(
            name = "retried",
            key = "#{order}",
            payload = {})
    public String retried(String order, int failures) throws Exception {
        if (tries.incrementAndGet() <= failures) {
            throw new CheckedBusinessException("not yet");
        }
        ledger.add(order);
        return "done";
    }

    /** Writes before it fails. */
    @Transactional
    @Retry(maxRetries = 3, delay = 0, jitter = 0)
    @Idempotent(
            name = "retried-after-writing",
            key = "#{order}",
            payload = {})
    public String retriedAfterWriting(String order, int failures) throws Exception {
        ledger.add(order);
        if (tries.incrementAndGet() <= failures) {
            throw new IllegalStateException("not yet");
        }
        return "done";
    }

    /** A lock whose first try fails. */
    @Transactional
    @Retry(maxRetries = 1, delay = 0, jitter = 0)
    @Idempotent(name = "retried-lock", key = "#{order}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
    public String retriedUnderALock(String order) throws Exception {
        ledger.add(order);
        if (tries.incrementAndGet() == 1) {
            throw new IllegalStateException("not yet");
        }
        return "done";
    }

    @Transactional
    @Timeout(value = 100, unit = ChronoUnit.MILLIS)
    @Idempotent(name = "timed", key = "#{order}")
    public String timed(String order) throws Exception {
        ledger.add(order);
        steps.take(order);
        return "done";
    }

    @Asynchronous
    @Timeout(value = 1, unit = ChronoUnit.SECONDS)
    @Idempotent(
            name = "timed-later",
            key = "#{order}",
            recovery = Recovery.RETRY,
            payload = {})
    public CompletionStage<String> timedLater(String order, CompletionStage<String> outcome) throws Exception {
        ledger.add(order);
        return outcome;
    }

    /** The first try blocks beyond its timeout. */
    @Asynchronous
    @Timeout(value = 1, unit = ChronoUnit.SECONDS)
    @Retry(maxRetries = 5, jitter = 0)
    @Idempotent(
            name = "overtaken",
            key = "#{order}",
            recovery = Recovery.RETRY,
            payload = {})
    public CompletionStage<String> overtaken(String order, Semaphore firstMayEnd) {
        if (tries.incrementAndGet() == 1) {
            firstMayEnd.acquireUninterruptibly();
        }
        return CompletableFuture.completedFuture("done");
    }

    int tries() {
        return tries.getAndSet(0);
    }
}
