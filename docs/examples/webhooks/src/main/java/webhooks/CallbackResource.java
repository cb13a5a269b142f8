// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import org.eclipse.microprofile.config.ConfigProvider;

/**
 * One endpoint for several providers, each with its own secret.
 *
 * <p>The provider's name is in the key, but no signature covers it. With a shared secret, a body that is posted to
 * another provider's path would therefore be booked again.
 */
@Path("callbacks")
@RequestScoped
public class CallbackResource {
    private static final Jsonb JSON = JsonbBuilder.create();

    @Inject
    PaymentDesk desk;

    @POST
    @Path("{provider}")
    @Consumes("application/json")
    @Produces("text/plain")
    public String receive(
            @PathParam("provider") String provider, @HeaderParam("X-Signature") String signature, byte[] body)
            throws GeneralSecurityException {
        // Only lower case: an environment variable matches in any case, but "Acme" would be another key.
        String secret = ConfigProvider.getConfig()
                .getOptionalValue("callbacks.secret." + provider, String.class)
                .filter(any -> provider.matches("[a-z]+"))
                .orElseThrow(NotFoundException::new);
        if (signature == null || !isSigned(body, signature, secret)) {
            throw new ForbiddenException();
        }
        Payment payment = JSON.fromJson(new ByteArrayInputStream(body), Payment.class);
        // A provider that sends no status reports only paid payments.
        switch (Objects.requireNonNullElse(payment.status(), "paid")) {
            case "paid" -> desk.book(provider, payment);
            case "pending", "failed" -> {}
            // An acknowledgement would lose a payment whose provider has another word for "paid".
            default -> throw new IllegalStateException("Unknown payment status; add it to CallbackResource");
        }
        return "success";
    }

    private boolean isSigned(byte[] body, String signature, String secret) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        byte[] expected = HexFormat.of().formatHex(mac.doFinal(body)).getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(expected, signature.getBytes(StandardCharsets.UTF_8));
    }
}
