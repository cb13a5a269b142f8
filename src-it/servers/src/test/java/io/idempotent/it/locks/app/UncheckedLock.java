// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** A lock like {@code ArticleLock}, for which the application suppresses the need for READ COMMITTED. */
@ApplicationScoped
public class UncheckedLock {
    @Transactional
    @Idempotent(
            name = "unchecked-lock",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "10s")
    public void run(String article, Runnable work) {
        work.run();
    }
}
