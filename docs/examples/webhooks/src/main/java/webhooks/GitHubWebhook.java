// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.outbox.Outbox;

/**
 * Only stores the event, because GitHub waits ten seconds and never retries.
 *
 * <p>A failed delivery is lost until you redeliver it. A script can do that, except for Sponsors and Marketplace
 * webhooks. In the webhook's settings, choose the content type {@code application/json}. The filter accepts 25 MiB,
 * because GitHub sends up to 25 MB.
 *
 * <p>The stored event commits with the call, and {@link Sponsorships} is retried after a failure or a crash. Two hooks can
 * share a delivery id and report one payment, so {@link SponsorPayments} books by delivery id and sponsorship.
 *
 * <p>The signature covers neither header of the key, so a captured request can be resent with a new id. If that
 * matters, take {@code byte[] body} and use <code>key = "#{body}"</code>, which drops different events with equal
 * bodies.
 *
 * @see <a href="https://docs.github.com/en/webhooks/using-webhooks/handling-failed-webhook-deliveries">Handling
 *     failed deliveries</a>
 */
@Path("github")
@RequestScoped
public class GitHubWebhook {
    /** An event that has been accepted, and waits in the outbox. */
    public record SponsorshipEvent(String deliveryId, String json) {}

    @Inject
    Outbox outbox;

    @POST
    @Signed
    @Consumes("application/json")
    @Transactional
    @Idempotent(
            name = "github-delivery",
            key = {"#{hookId}", "#{deliveryId}"},
            payload = {},
            anonymous = AnonymousAccess.ALLOW)
    public Response receive(
            @HeaderParam("X-GitHub-Hook-ID") String hookId,
            @HeaderParam("X-GitHub-Delivery") String deliveryId,
            JsonObject event) {
        // Other events, such as a push, can be larger than the outbox allows.
        if (event.containsKey("sponsorship")) {
            outbox.add(new SponsorshipEvent(deliveryId, event.toString()));
        }
        return Response.accepted().build();
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Signed {}

    @Signed
    @Provider
    public static class Verifier extends SignatureFilter {
        @Override
        protected int maxBody() {
            return 25 * MEBIBYTE;
        }

        @Override
        protected boolean isSigned(byte[] body, ContainerRequestContext request) throws GeneralSecurityException {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(setting("github.secret").getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            String expected = "sha256=" + HexFormat.of().formatHex(mac.doFinal(body));
            String sent = String.valueOf(request.getHeaderString("X-Hub-Signature-256"));
            return MessageDigest.isEqual(
                    expected.getBytes(StandardCharsets.UTF_8), sent.getBytes(StandardCharsets.UTF_8));
        }
    }
}
