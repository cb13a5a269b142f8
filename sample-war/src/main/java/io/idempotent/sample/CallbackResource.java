// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/** Where a payment channel delivers its notifications, as often as it likes. */
@Path("callbacks")
@ApplicationScoped
public class CallbackResource {
    @Inject
    CallbackDesk desk;

    @Inject
    Documents documents;

    @Inject
    @ConfigProperty(name = "sample.channel-secret")
    String secret;

    /**
     * Takes a notification.
     *
     * @param channel the payment channel
     * @param signature the HMAC of the body under the channel's secret, in hexadecimal digits
     * @param body the notification as JSON
     * @return the word after which the channel stops; it repeats after any other answer
     * @throws GeneralSecurityException never: every JDK has the algorithm
     */
    @POST
    @Path("{channel}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.TEXT_PLAIN)
    public String receive(
            @PathParam("channel") String channel,
            @HeaderParam("X-Signature") @Nullable String signature,
            InputStream body)
            throws GeneralSecurityException {
        byte[] content = RequestBody.bytes(body);
        if (signature == null || !isSigned(content, signature)) {
            throw new ForbiddenException();
        }
        book(
                NotificationReader.channel(channel),
                NotificationReader.notification(new ByteArrayInputStream(content)),
                documents.nextNumber(Book.GUARDED));
        return "success";
    }

    void book(String channel, Notification notification, String documentNo) {
        desk.book(channel, notification, documentNo);
    }

    private boolean isSigned(byte[] content, String signature) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        byte[] expected = HexFormat.of().formatHex(mac.doFinal(content)).getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(expected, signature.getBytes(StandardCharsets.UTF_8));
    }
}
