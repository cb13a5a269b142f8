// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.KeyedCall;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** The manual's waiting lock. It begins a transaction, or joins that of its caller. */
@ApplicationScoped
public class DatabaseLock {
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "lock",
            key = "#{key}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = LockUnderTest.WAIT_SECONDS + "s")
    public void run(String key, KeyedCall.Action work) throws Exception {
        work.run();
    }
}
