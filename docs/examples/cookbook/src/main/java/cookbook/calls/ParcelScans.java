// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyKey;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyPart;

/** Shows the three ways to declare one key. */
@ApplicationScoped
public class ParcelScans {
    @Inject
    Ledger ledger;

    @Inject
    Idempotency idempotency;

    private IdempotentOperation<Void> sorting;

    /** Some scanners send the parcel's id as a number, and others as a string. The truck can be null. */
    public record Scan(Object parcel, String truck) {}

    @PostConstruct
    void defineOperation() {
        sorting = idempotency.operation("sort-parcel").build();
    }

    @Transactional
    @Idempotent(
            name = "load-parcel",
            key = {"#{text(scan.parcel)}", "#{optional(scan.truck)}"})
    public void load(Scan scan) {
        ledger.add("loaded " + scan.parcel());
    }

    @Transactional
    @Idempotent(name = "unload-parcel")
    public void unload(@IdempotencyKey({"text(parcel)", "optional(truck)"}) Scan scan) {
        ledger.add("unloaded " + scan.parcel());
    }

    public void sort(Scan scan) throws Exception {
        sorting.key(KeyPart.text(scan.parcel()), KeyPart.optional(scan.truck()))
                .run(() -> ledger.add("sorted " + scan.parcel()));
    }
}
