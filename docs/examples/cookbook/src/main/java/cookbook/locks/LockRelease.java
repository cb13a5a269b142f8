// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;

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
