// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import com.stripe.exception.SignatureVerificationException;
import com.stripe.net.Webhook;

/**
 * Books Stripe's payments by their PaymentIntent, which succeeds only once.
 *
 * <p>This resource books only for {@code payment_intent.succeeded}. The same purchase can also send
 * {@code charge.succeeded} and {@code checkout.session.completed}. If you book from those, check that the money is
 * captured, and pass their field {@code payment_intent} to the same method of {@link StripePayments}.
 *
 * <p>Store minor units with their currency, because 100 means 1.00 dollars, but 100 yen.
 *
 * <p>For events that can recur, such as {@code customer.subscription.updated}, use the event's id as the key, and fetch
 * the object's current state, because events can arrive out of order.
 */
@Path("stripe")
@RequestScoped
public class StripeWebhook {
    @Inject
    StripePayments payments;

    @POST
    @Signed
    @Consumes("application/json")
    public Response receive(JsonObject event) {
        if (event.getString("type").equals("payment_intent.succeeded")) {
            JsonObject payment = event.getJsonObject("data").getJsonObject("object");
            long minorUnits = payment.getJsonNumber("amount_received").longValueExact();
            payments.book(payment.getString("id"), minorUnits, payment.getString("currency"));
        }
        return Response.ok().build();
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Signed {}

    @Signed
    @Provider
    public static class Verifier extends SignatureFilter {
        @Override
        protected boolean isSigned(byte[] body, ContainerRequestContext request) {
            String header = request.getHeaderString("Stripe-Signature");
            String secret = setting("stripe.secret");
            try {
                return header != null
                        && Webhook.Signature.verifyHeader(
                                new String(body, StandardCharsets.UTF_8), header, secret, Webhook.DEFAULT_TOLERANCE);
            } catch (SignatureVerificationException | NumberFormatException | IndexOutOfBoundsException forged) {
                return false;
            }
        }
    }
}
