// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Receives the provider's callbacks. It needs no key of its own, because each of the ledger's rows has one. */
@Path("callbacks")
@ApplicationScoped
public class CallbackResource {
    private static final Jsonb JSON = JsonbBuilder.create();
    private static final int MAX_BODY = 64 * 1024;

    @Inject
    PaymentProvider provider;

    @Inject
    Bookkeeper bookkeeper;

    @Inject
    @ConfigProperty(name = "provider.callback-secret")
    String secret;

    public record Event(@Nullable String charge) {}

    @POST
    public void receive(@HeaderParam("X-Signature") @Nullable String signature, InputStream body) throws IOException {
        String charge = chargeId(verified(body, signature));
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
        if (signature == null || !MessageDigest.isEqual(sign(bytes), signature.getBytes(UTF_8))) {
            throw new RejectedException(403, "X-Signature must be the body's HMAC-SHA256, in hexadecimal.");
        }
        return new String(bytes, UTF_8);
    }

    private byte[] sign(byte[] body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(body)).getBytes(UTF_8);
        } catch (GeneralSecurityException misconfigured) {
            throw new IllegalStateException(misconfigured);
        }
    }

    private static String chargeId(String json) {
        try {
            Event event = JSON.fromJson(json, Event.class);
            if (event == null || event.charge() == null) {
                throw new RejectedException(400, "Send the charge's id in the field 'charge'.");
            }
            return event.charge();
        } catch (JsonbException malformed) {
            throw new RejectedException(400, "Send the event as a JSON object.");
        }
    }
}
