// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.ServerErrorException;
import jakarta.ws.rs.core.Response.Status;

import io.idempotent.outbox.Outbox;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Ledger;
import io.idempotent.sample.ledger.PaymentBooked;
import io.idempotent.sample.ledger.Receipt;

/** The business logic. It knows nothing of idempotency, and runs in its caller's transaction. */
@ApplicationScoped
public class BookingService {
    private static final BigDecimal TRANSFER_LIMIT = new BigDecimal("10000");

    @Inject
    Ledger ledger;

    @Inject
    Outbox outbox;

    @Inject
    Bank bank;

    public Receipt payment(Book book, String channel, Notification notification, String documentNo) {
        Receipt receipt = new Receipt(
                UUID.randomUUID().toString(),
                documentNo,
                channel,
                notification.notifyId(),
                notification.orderNo(),
                notification.amount(),
                notification.currency());
        ledger.add(book, receipt, notification.paidAt());
        outbox.add(new PaymentBooked(book, receipt.orderNo(), receipt.amount(), receipt.currency()));
        bank.confirm(book, receipt);
        return receipt;
    }

    public Receipt order(Book book, Sale sale) {
        return enter(book, "orders", sale, sale.number());
    }

    /** Empty if the amount is above the limit of a transfer. */
    public Optional<Receipt> transfer(Book book, Sale sale) {
        return sale.amount().compareTo(TRANSFER_LIMIT) > 0
                ? Optional.empty()
                : Optional.of(enter(book, "transfers", sale, sale.number()));
    }

    /**
     * Charges a card. The ledger stands for the bank's books here: the entry stays if the response is lost.
     *
     * @param reference the document number under which the bank lists the charge
     */
    public Receipt charge(Book book, Sale sale, String reference) {
        Receipt receipt = enter(book, "charges", sale, reference);
        try {
            bank.confirm(book, receipt);
        } catch (BankException lost) {
            throw new ServerErrorException("The bank's response is lost", Status.GATEWAY_TIMEOUT, lost);
        }
        return receipt;
    }

    private Receipt enter(Book book, String kind, Sale sale, String documentNo) {
        Receipt receipt = new Receipt(
                UUID.randomUUID().toString(), documentNo, kind, sale.number(), sale.number(), sale.amount(), "CNY");
        ledger.add(book, receipt, OffsetDateTime.now(ZoneOffset.UTC));
        return receipt;
    }
}
