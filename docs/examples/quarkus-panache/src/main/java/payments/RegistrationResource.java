// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RequestComparison;

@Path("customers")
@ApplicationScoped
public class RegistrationResource {
    public record Registration(String email, String password) {}

    /** Returns the id of the customer. */
    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "register", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    @RequestComparison(ignoredFields = "password")
    public long register(Registration registration) {
        Customer customer = new Customer();
        customer.email = registration.email();
        customer.persist();
        return customer.id;
    }
}
