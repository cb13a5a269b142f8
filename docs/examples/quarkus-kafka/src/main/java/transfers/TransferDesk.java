// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Idempotent;

/**
 * Books each transfer once, however often it is delivered.
 *
 * <p>If such a method produces events that a redelivery must publish again, return them as a list of Java records, and
 * let the caller publish them. A duplicate gets the first call's events, with the same ids.
 */
@ApplicationScoped
public class TransferDesk {
    @Inject
    Ledger ledger;

    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    @Idempotent(name = "book-transfer", key = "#{transfer.number}", payload = "#{transfer.amount}", retention = "30d")
    public void book(Transfer transfer) {
        ledger.add(transfer.number(), transfer.amount());
    }
}
