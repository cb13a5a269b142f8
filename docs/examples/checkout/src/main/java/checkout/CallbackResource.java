// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import com.stripe.exception.SignatureVerificationException;
import com.stripe.net.Webhook;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Receives Stripe's callbacks. It needs no key of its own, because each of the ledger's rows has one.
 *
 * <p>It fetches the charge's current state instead of trusting the event. So a late "failed" finds a paid charge, and
 * is a duplicate of its booking. If the fetch fails, the sender gets 503 and retries. The same code serves a sender
 * such as Mollie, whose callback holds only the payment's id. The checkout only adds rows, so its callbacks can run
 * concurrently.
 */
@Path("callbacks")
@ApplicationScoped
public class CallbackResource {
    private static final int MAX_BODY = 64 * 1024;

    @Inject
    PaymentProvider provider;

    @Inject
    Bookkeeper bookkeeper;

    @Inject
    @ConfigProperty(name = "provider.callback-secret")
    String secret;

    @POST
    public void receive(@HeaderParam("Stripe-Signature") @Nullable String signature, InputStream body)
            throws IOException {
        chargeId(verified(body, signature)).ifPresent(this::book);
    }

    void book(String charge) {
        // The event's own status may be outdated, so ask for the current one.
        bookkeeper.book(provider.getCharge(charge));
        for (Refund refund : provider.getRefunds(charge)) {
            bookkeeper.book(refund);
        }
    }

    private String verified(InputStream body, @Nullable String signature) throws IOException {
        byte[] bytes = body.readNBytes(MAX_BODY + 1);
        if (bytes.length > MAX_BODY) {
            throw new RejectedException(413, "Send at most " + MAX_BODY + " bytes.");
        }
        String event = new String(bytes, UTF_8);
        try {
            Webhook.Signature.verifyHeader(
                    event, signature == null ? "" : signature, secret, Webhook.DEFAULT_TOLERANCE);
            return event;
        } catch (SignatureVerificationException | NumberFormatException | IndexOutOfBoundsException forged) {
            throw new RejectedException(403, "Send a current Stripe-Signature, made with this endpoint's secret.");
        }
    }

    /** The result is empty for an event that concerns no payment. */
    private static Optional<String> chargeId(String event) {
        try (JsonReader reader = Json.createReader(new StringReader(event))) {
            JsonObject subject = reader.readObject().getValue("/data/object").asJsonObject();
            boolean isIntent = subject.getString("object", "").equals("payment_intent");
            return Optional.ofNullable(subject.getString(isIntent ? "id" : "payment_intent", null));
        } catch (JsonException | ClassCastException malformed) {
            throw new RejectedException(400, "Send a snapshot event, which has a JSON object in 'data.object'.");
        }
    }
}
