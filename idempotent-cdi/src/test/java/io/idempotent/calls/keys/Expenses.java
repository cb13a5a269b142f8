// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.CheckedBusinessException;

/** Takes numbers that each user chooses. Every run gives another result. */
@ApplicationScoped
class Expenses {
    private final AtomicInteger runs = new AtomicInteger();

    int runs() {
        return runs.get();
    }

    String run() {
        return "receipt " + runs.incrementAndGet();
    }

    @Idempotent(key = "#{number}", recovery = Recovery.RETRY)
    String submit(String number) {
        return run();
    }

    @Idempotent(key = "#{number}", recovery = Recovery.RETRY)
    CompletionStage<String> submitLater(String number) {
        return CompletableFuture.supplyAsync(this::run);
    }

    @Idempotent(key = "#{number}", recovery = Recovery.RETRY, shared = true)
    String submitForTheTeam(String number) {
        return run();
    }

    @Idempotent(key = "#{number}", recovery = Recovery.RETRY)
    void book(String number) {
        run();
    }

    @Idempotent(key = "#{number}", recovery = Recovery.RETRY, replayOn = CheckedBusinessException.class)
    void decline(String number) throws CheckedBusinessException {
        throw new CheckedBusinessException(run());
    }

    @Idempotent(key = "#{number}", recovery = Recovery.RETRY, whenSucceeded = WhenSucceeded.RUN_AGAIN)
    String edit(String number) {
        return run();
    }
}
