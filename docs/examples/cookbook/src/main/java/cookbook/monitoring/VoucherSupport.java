// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.monitoring;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;

/** Reads and changes the records of vouchers. Only operators may reach this bean. */
@ApplicationScoped
public class VoucherSupport {
    @Inject
    IdempotencyRecords records;

    public Optional<IdempotencyRecord> find(String email) {
        Optional<String> tenant = Optional.empty();
        Optional<String> caller = Optional.empty();
        return records.find("welcome-voucher", tenant, caller, email);
    }

    public boolean allowAnother(String email, String operator) {
        IdempotencyRecord finished = find(email).orElseThrow();
        return records.runAgain(finished.id(), operator, "The first voucher had the wrong value");
    }

    public boolean release(String email, String operator) {
        IdempotencyRecord running = find(email).orElseThrow();
        return records.free(running.id(), operator, "Its node has crashed");
    }

    public boolean erase(String email, String operator) {
        IdempotencyRecord finished = find(email).orElseThrow();
        return records.erase(finished.id(), operator, "The customer has asked for erasure");
    }
}
