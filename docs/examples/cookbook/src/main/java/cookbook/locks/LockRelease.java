// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;

/**
 * Releases the lock of a dead node.
 *
 * <p>A lock is held if its record is {@code RUNNING}, and {@code leaseUntil()} has not passed. The console and
 * {@code records.running(100)} list the held locks of all nodes, without naming the node. A lock on a claimed key is
 * not listed, and ends with its transaction.
 */
@ApplicationScoped
public class LockRelease {
    @Inject
    IdempotencyRecords records;

    /** Returns whether the lock was held, and has been released. */
    public boolean releaseCatalog(String operator) {
        Optional<String> noTenant = Optional.empty();
        Optional<String> noCaller = Optional.empty();
        return records.find("upload-catalog", noTenant, noCaller, "catalog")
                .filter(lock -> lock.state() == IdempotencyRecord.State.RUNNING)
                .map(lock -> records.free(lock.id(), operator, "Its node is dead"))
                .orElse(false);
    }
}
