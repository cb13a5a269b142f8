// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyedCall;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** A waiting lock with Redis as the only store, and so without a transaction. */
@ApplicationScoped
public class RedisLock {
    @Idempotent(
            name = "lock",
            key = "#{key}",
            durability = Durability.VOLATILE,
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = LockUnderTest.WAIT_SECONDS + "s")
    public void run(String key, KeyedCall.Action work) throws Exception {
        work.run();
    }
}
