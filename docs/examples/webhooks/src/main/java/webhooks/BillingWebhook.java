// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;

/**
 * For any sender that follows the Standard Webhooks specification.
 *
 * <p>Such a sender reports {@code invoice.created}, and then {@code invoice.paid}, perhaps in two events. This resource
 * may ignore an event, because its key is the event's id. The invoice's number is the key only in
 * {@link InvoicePayments}. So each event gets 204, and the invoice is booked once.
 *
 * <p>If your sender reports each instalment of an invoice, use the instalment's id as the booking's key. Otherwise only
 * the first instalment is booked.
 *
 * <p>The specification recommends that senders wait 15 to 30 seconds for a response.
 *
 * @see <a href="https://www.standardwebhooks.com">Standard Webhooks</a>
 */
@Path("billing")
@RequestScoped
public class BillingWebhook {
    public record Invoice(String number, BigDecimal amount) {}

    private static final Jsonb JSON = JsonbBuilder.create();

    @Inject
    InvoicePayments payments;

    /** This key must stay the event's id. With the invoice's number, "invoice.created" would use up the key. */
    @POST
    @Signed
    @Consumes("application/json")
    @Transactional
    @Idempotent(
            name = "billing-event",
            key = "#{id}",
            payload = {},
            anonymous = AnonymousAccess.ALLOW)
    public Response receive(@HeaderParam("webhook-id") String id, JsonObject event) {
        // Each type of event has other data, so only this type is read as an invoice.
        if (event.getString("type").equals("invoice.paid")) {
            Invoice invoice = JSON.fromJson(event.getJsonObject("data").toString(), Invoice.class);
            payments.book(invoice.number(), invoice.amount());
        }
        return Response.noContent().build();
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Signed {}

    @Signed
    @Provider
    public static class Verifier extends SignatureFilter {
        @Override
        protected boolean isSigned(byte[] body, ContainerRequestContext request) {
            try {
                new Webhook(setting("billing.secret"))
                        .verify(new String(body, StandardCharsets.UTF_8), request.getHeaders());
                return true;
            } catch (WebhookVerificationException forged) {
                return false;
            } catch (EmptyWebhookSecretException misconfigured) {
                throw new IllegalStateException(misconfigured);
            }
        }
    }
}
