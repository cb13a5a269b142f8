// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.threads;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.idempotent.AfterCommitTasks;
import io.idempotent.Reconciles;
import io.idempotent.it.scenarios.Database;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Adds a cart after each commit of an order, and one for each call in doubt. */
@ApplicationScoped
@Reconciles("charge")
public class FollowUps implements Reconciler {
    @Inject
    Database database;

    @Inject
    AfterCommitTasks tasks;

    void confirm(@Observes Orders.Receipt receipt) {
        tasks.run(() -> Orders.addCart(database, receipt.name() + "-confirmed"));
    }

    @Override
    public Verdict reconcile(DoubtfulAttempt attempt) {
        Orders.addCart(database, "reconciled");
        return Verdict.happenedWithoutResult("The provider has the charge");
    }
}
