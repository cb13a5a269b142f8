// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Reconciles;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/**
 * Settles charges that are in doubt. A real one looks them up in the bank's report, and books each one before it
 * returns {@code happened}. This bank sends one report a day, so operators are often faster.
 */
@ApplicationScoped
@Reconciles(ChargeReconciler.OPERATION)
class ChargeReconciler implements Reconciler {
    static final String OPERATION = "charge";

    @Override
    public Verdict reconcile(DoubtfulAttempt attempt) {
        return Verdict.unknown("the bank's report of today is not there yet");
    }
}
