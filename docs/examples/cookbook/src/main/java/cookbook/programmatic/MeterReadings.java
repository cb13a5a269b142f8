// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.Ledger;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;

/** Stores readings, of which only those of newer devices have an id. */
@ApplicationScoped
public class MeterReadings {
    @Inject
    Ledger ledger;

    @Inject
    Idempotency idempotency;

    public void store(String idOrNull, String reading) throws Exception {
        IdempotentOperation<Void> storing =
                idempotency.operation("store-meter-reading").optionalKey().build();
        storing.key(idOrNull).run(() -> ledger.add(reading));
    }
}
