// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Idempotent;

@ApplicationScoped
public class TransferDesk {
    public record Transfer(String number, BigDecimal amount) {}

    @Inject
    Ledger ledger;

    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    @Idempotent(name = "book-transfer", key = "#{transfer.number}", payload = "#{transfer.amount}")
    public void book(Transfer transfer) {
        ledger.add(transfer.number(), transfer.amount());
    }
}
