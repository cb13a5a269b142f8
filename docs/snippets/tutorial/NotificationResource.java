// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.*;
import jakarta.inject.*;
import jakarta.ws.rs.*;

/** Receives the notifications of a payment provider. A real webhook must verify the signature first. */
@Path("notifications")
@RequestScoped
public class NotificationResource {
    @Inject
    PaymentDesk desk;

    @POST
    @Consumes("application/json")
    public void receive(Payment payment) {
        // This provider reports only paid payments. With any other, test the status here.
        desk.book("acme", payment);
    }
}
