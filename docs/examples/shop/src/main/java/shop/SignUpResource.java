// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/**
 * A new customer cannot authenticate yet, so this method accepts the keys of anonymous callers.
 *
 * <p>Only this method accepts anonymous requests, and the others still reject them. Its clients must send random keys,
 * such as UUIDs: if two customers choose the same key, the second gets 422 {@code key-reused}.
 */
@Path("sign-ups")
@RequestScoped
public class SignUpResource {
    private static final BigDecimal WELCOME_BONUS = BigDecimal.TEN;

    public record SignUp(String name) {}

    @Inject
    Ledger ledger;

    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "sign-up", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public void signUp(SignUp customer) {
        ledger.add(customer.name(), WELCOME_BONUS);
    }
}
