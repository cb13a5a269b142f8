// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.token;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Writes and parses one-time tokens. A token is the Base64url encoding of these fields:
 *
 * <pre>
 *   byte       the format version, 1
 *   byte       the length of the signing key's id, followed by that id
 *   byte       1 if the token is valid for one operation only, otherwise 0
 *   long       the expiry time, in seconds since the epoch
 *   16 bytes   a random nonce, which identifies the token in the store once it is used
 *   32 bytes   the HMAC-SHA-256 of the fields above, the tenant, the caller and, if limited to one, the operation
 * </pre>
 */
public final class TokenFormat {
    private static final byte VERSION = 1;
    public static final int NONCE = 16;
    private static final int MAC = 32;

    private TokenFormat() {}

    /**
     * The fields that are written in a token.
     *
     * @param keyId the id of the key that signed the token
     * @param isForOneOperation whether the token is valid for one operation only, whose name is then signed too
     * @param expiry the expiry time, in seconds since the epoch
     * @param nonce the random number that identifies the token, in Base64url
     */
    public record Claims(String keyId, boolean isForOneOperation, long expiry, String nonce) {}

    /**
     * The caller and the operation that a token is issued for. These values are covered by the signature, but are not
     * written in the token.
     *
     * @param tenant the tenant, if the application has tenants
     * @param principal the name of the caller
     * @param operation the name of the operation
     */
    public record Audience(Optional<String> tenant, String principal, String operation) {}

    /** A token that has been parsed but not yet verified. This is not a record, because it holds arrays. */
    public static final class ParsedToken {
        private final Claims claims;
        private final byte[] signed;
        private final byte[] mac;

        private ParsedToken(Claims claims, byte[] signed, byte[] mac) {
            this.claims = claims;
            this.signed = signed;
            this.mac = mac;
        }

        Claims claims() {
            return claims;
        }

        /**
         * Returns whether the token was signed with this secret for the given tenant, caller and operation. The
         * comparison takes constant time, so its duration reveals nothing about the signature.
         */
        public boolean isSignedBy(byte[] secret, Audience audience) {
            return MessageDigest.isEqual(mac, computeMac(secret, signed, claims.isForOneOperation(), audience));
        }
    }

    public static String write(Claims claims, byte[] secret, Audience audience) {
        byte[] id = claims.keyId().getBytes(StandardCharsets.US_ASCII);
        ByteBuffer signed = ByteBuffer.allocate(2 + id.length + 1 + Long.BYTES + NONCE)
                .put(VERSION)
                .put((byte) id.length)
                .put(id)
                .put((byte) (claims.isForOneOperation() ? 1 : 0))
                .putLong(claims.expiry())
                .put(Base64.getUrlDecoder().decode(claims.nonce()));
        byte[] mac = computeMac(secret, signed.array(), claims.isForOneOperation(), audience);
        ByteBuffer whole =
                ByteBuffer.allocate(signed.capacity() + MAC).put(signed.array()).put(mac);
        return encoded(whole.array());
    }

    public static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /**
     * Parses a token without verifying it, and returns empty if the string is malformed. Base64 allows several
     * spellings of one token, but all of them give the same nonce, and only the nonce identifies the token.
     */
    public static Optional<ParsedToken> read(String token) {
        try {
            return read(Base64.getUrlDecoder().decode(token));
        } catch (IllegalArgumentException | BufferUnderflowException noToken) {
            return Optional.empty();
        }
    }

    private static Optional<ParsedToken> read(byte[] whole) {
        ByteBuffer in = ByteBuffer.wrap(whole);
        if (in.get() != VERSION) {
            return Optional.empty();
        }
        byte[] id = new byte[Byte.toUnsignedInt(in.get())];
        in.get(id);
        boolean isForOneOperation = in.get() == 1;
        long expiry = in.getLong();
        byte[] nonce = new byte[NONCE];
        in.get(nonce);
        if (in.remaining() != MAC) {
            return Optional.empty();
        }
        Claims claims =
                new Claims(new String(id, StandardCharsets.US_ASCII), isForOneOperation, expiry, encoded(nonce));
        int border = whole.length - MAC;
        return Optional.of(
                new ParsedToken(claims, Arrays.copyOf(whole, border), Arrays.copyOfRange(whole, border, whole.length)));
    }

    private static byte[] computeMac(byte[] secret, byte[] signed, boolean withOperation, Audience audience) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
            writeFrame(mac, signed);
            mac.update((byte) (audience.tenant().isPresent() ? 1 : 0));
            writeFrame(mac, audience.tenant().orElse(""));
            writeFrame(mac, audience.principal());
            if (withOperation) {
                writeFrame(mac, audience.operation());
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java platform has HMAC-SHA-256", e);
        }
    }

    private static void writeFrame(Mac mac, String text) {
        writeFrame(mac, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void writeFrame(Mac mac, byte[] content) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(content.length).flip());
        mac.update(content);
    }
}
