// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Prepaid accounts. Each method adapts a header key in another way. A real API also checks who owns the account. */
@Path("accounts/{account}")
@RequestScoped
@Consumes("application/json")
public class AccountResource {
    public record Payment(BigDecimal amount) {}

    @Inject
    Ledger ledger;

    @POST
    @Path("deposits")
    @Transactional
    @Idempotent(name = "deposit", type = KeyType.HEADER, keyHeader = "X-Idempotency-Key")
    public void deposit(@PathParam("account") String account, Payment payment) {
        ledger.add(account, payment.amount());
    }

    @POST
    @Path("withdrawals")
    @Transactional
    @Idempotent(name = "withdraw", type = KeyType.HEADER, replayStatuses = 402)
    public void withdraw(@PathParam("account") String account, Payment payment) {
        if (ledger.lockBalance(account).compareTo(payment.amount()) < 0) {
            throw new ClientErrorException(402);
        }
        ledger.add(account, payment.amount().negate());
    }

    @POST
    @Path("settlements")
    @Transactional
    @Idempotent(name = "settle", type = KeyType.HEADER, waitLimit = "0s", retryAfter = "5s")
    public void settle(@PathParam("account") String account) {
        ledger.add(account, ledger.lockBalance(account).negate());
    }
}
