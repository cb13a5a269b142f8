// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Reconciles;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Leaves every remote booking in doubt to an operator. */
@ApplicationScoped
@Reconciles(RemoteReconciler.OPERATION)
public class RemoteReconciler implements Reconciler {
    static final String OPERATION = "remote";

    @Override
    public Verdict reconcile(DoubtfulAttempt attempt) {
        return Verdict.unknown("the other side has to be called by telephone");
    }
}
