// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import java.time.Duration;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.programmatic.DepositAccounts.Receipt;
import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;

/** Books single deposits, without the annotation. */
@ApplicationScoped
public class DepositDesk {
    @Inject
    DepositAccounts accounts;

    @Inject
    Idempotency idempotency;

    private IdempotentOperation<Receipt> booking;

    @PostConstruct
    void defineOperation() {
        booking = idempotency
                .operation("book-deposit", Receipt.class)
                .retention(Duration.ofDays(3650))
                .build();
    }

    public Receipt book(Deposit deposit) throws Exception {
        return booking.key(deposit.bank(), deposit.id())
                .payload(deposit.cents())
                .call(() -> accounts.credit(deposit));
    }

    public String bookAndDescribe(Deposit deposit) throws Exception {
        CallResult<Receipt> result = booking.key(deposit.bank(), deposit.id())
                .payload(deposit.cents())
                .callWithStatus(() -> accounts.credit(deposit));
        boolean isNew = result.status() == CallResult.Status.RAN;
        return (isNew ? "Booked as " : "Already booked as ") + result.value().number();
    }
}
