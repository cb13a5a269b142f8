// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;

import io.idempotent.KeyedCall;
import io.idempotent.OperationInProgressException;
import io.idempotent.TransactionLostException;

/**
 * One distributed lock, of the library or of a rival.
 *
 * @param name its row in the report
 * @param nodes each node's access to the lock
 */
record LockUnderTest(String name, List<Node> nodes) {
    /** This is longer than any slice, so a caller is rejected only if the lock stalls. */
    static final int WAIT_SECONDS = 5;

    /** One node's access to the lock. */
    interface Node {
        /** Runs the work under the lock. Returns false if the caller was rejected instead. */
        boolean tryRun(KeyedCall.Action work) throws Exception;
    }

    /** A call of one of the library's locks. */
    interface LockedMethod {
        void run(KeyedCall.Action work) throws Exception;
    }

    static Node ofRival(Lock lock) {
        return work -> {
            if (!lock.tryLock(WAIT_SECONDS, TimeUnit.SECONDS)) {
                return false;
            }
            try {
                work.run();
                return true;
            } finally {
                lock.unlock();
            }
        };
    }

    /** A call that fails after it got the lock aborts the benchmark, because its turn has already been counted. */
    static Node ofLibrary(LockedMethod method) {
        return work -> {
            AtomicBoolean hasBegun = new AtomicBoolean();
            try {
                method.run(() -> {
                    hasBegun.set(true);
                    work.run();
                });
                return true;
            } catch (OperationInProgressException | TransactionLostException rejection) {
                if (hasBegun.get()) {
                    throw rejection;
                }
                return false;
            }
        };
    }
}
