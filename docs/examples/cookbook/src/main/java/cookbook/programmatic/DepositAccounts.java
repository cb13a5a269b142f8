// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.Ledger;

/** Stands in for your business logic. */
@ApplicationScoped
public class DepositAccounts {
    public record Receipt(UUID number) {}

    @Inject
    Ledger ledger;

    public Receipt credit(Deposit deposit) {
        ledger.add("deposit " + deposit.id());
        if (deposit.cents() <= 0) {
            throw new IllegalArgumentException("The amount must be positive");
        }
        return new Receipt(UUID.randomUUID());
    }
}
