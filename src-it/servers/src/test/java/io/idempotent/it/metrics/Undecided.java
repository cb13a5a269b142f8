// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Reconciles;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Leaves each call in doubt to the operator. */
@ApplicationScoped
@Reconciles("till-charge")
public class Undecided implements Reconciler {
    @Override
    public Verdict reconcile(DoubtfulAttempt attempt) {
        return Verdict.unknown("the provider does not reply");
    }
}
