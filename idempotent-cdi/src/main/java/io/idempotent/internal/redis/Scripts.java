// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The scripts, one for each transition, and the steps of the protocol that use them.
 *
 * <p>A record's name is a fixed prefix and 24 bytes of the digest in 32 letters, digits, hyphens and underscores
 * (base64url), so that no client chooses a name or a cluster slot. That is as short as the whole digest in raw bytes, which
 * may be braces and cannot be typed; two digests that agree in 192 bits are not to be found.
 *
 * @param prefix what the name of every record begins with
 * @param acquire reserves
 * @param complete stores an outcome
 * @param amend stores another outcome of a success
 * @param release frees
 * @param renew prolongs leases
 */
record Scripts(String prefix, Script acquire, Script complete, Script amend, Script release, Script renew) {
    /** No braces, which would put all records into one cluster slot, and nothing that a pattern gives a meaning to. */
    private static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9:._-]{1,64}");

    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
    private static final int DIGEST_BYTES = 24;

    /** Redis adds a TTL to its clock and refuses what overflows; nothing real lasts longer than this. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    Scripts {
        requirePrefix(prefix);
    }

    static void requirePrefix(String prefix) {
        if (!ALLOWED.matcher(prefix).matches()) {
            throw new IllegalArgumentException(
                    "idempotent.redis.key-prefix must have 1 to 64 letters, digits, colons, dots, underscores or hyphens");
        }
    }

    /**
     * A script. Its file says what it takes and what it answers.
     *
     * @param text the script itself
     * @param sha1 what Redis calls it, in hexadecimal
     */
    @SuppressWarnings("ArrayRecordComponent") // sent as it is, compared by nothing
    record Script(String text, byte[] sha1) {
        static Script of(String text) {
            try {
                byte[] digest = MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8));
                return new Script(text, ascii(HexFormat.of().formatHex(digest)));
            } catch (NoSuchAlgorithmException missing) {
                throw new IllegalStateException(missing);
            }
        }

        private static Script read(String name) {
            try (InputStream text = Scripts.class.getResourceAsStream(name + ".lua")) {
                return of(new String(Objects.requireNonNull(text, name).readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    /**
     * One step of the protocol as Redis gets it. What lets an attempt go on names its owner, so that an answer to another
     * attempt's step is never taken for a yes.
     *
     * @param script what it does
     * @param isReservation whether the record is written only where there is none, for which plain commands do, too
     * @param names the records that it looks at; in a cluster all of one slot
     * @param arguments what the script takes: for each record first the record as its attempt holds it
     */
    record Step(Script script, boolean isReservation, List<byte[]> names, List<byte[]> arguments) {
        private static final byte[] EVALSHA = ascii("EVALSHA");
        private static final byte[] SET = ascii("SET");
        private static final byte[] NX = ascii("NX");
        private static final byte[] PX = ascii("PX");
        private static final byte[] GET = ascii("GET");
        private static final byte[] PTTL = ascii("PTTL");

        /** The names as Redisson takes them. */
        List<Object> keys() {
            List<Object> keys = new ArrayList<>(names.size());
            names.forEach(name -> keys.add(new String(name, StandardCharsets.US_ASCII)));
            return keys;
        }

        /** Writes the script by its name, or plain commands that do the same and cost Redis half. */
        void write(ByteBuf out) {
            if (isReservation) {
                byte[] name = names.get(0);
                Resp.write(out, SET, name, arguments.get(0), NX, PX, arguments.get(1));
                Resp.write(out, GET, name);
                Resp.write(out, PTTL, name);
                return;
            }
            Resp.begin(out, 3 + names.size() + arguments.size());
            Resp.word(out, EVALSHA);
            Resp.word(out, script.sha1());
            Resp.word(out, ascii(Integer.toString(names.size())));
            names.forEach(name -> Resp.word(out, name));
            arguments.forEach(argument -> Resp.word(out, argument));
        }

        /** How many answers there are to what it writes. */
        int answers() {
            return isReservation ? 3 : 1;
        }

        /**
         * What its answers come to, as the script would say it; null where that is to be asked.
         *
         * @param all the answers to a flush
         * @param first where those to this step begin
         * @throws IllegalStateException if they are not answers to this step
         */
        @Nullable
        List<?> combined(List<@Nullable Object> all, int first) {
            for (int i = first; i < first + answers(); i++) {
                if (all.get(i) == Resp.ERROR) {
                    return null;
                }
            }
            if (!isReservation) {
                return checked(all.get(first));
            }
            // Whether SET wrote does not matter: GET tells whose record is there.
            Object record = all.get(first + 1);
            Object remaining = all.get(first + 2);
            boolean isGone = record == null || Long.valueOf(-2).equals(remaining);
            return isGone ? null : checked(Arrays.asList(record, remaining));
        }

        /**
         * The script's answer, if it is one to this step.
         *
         * @throws IllegalStateException if it is not
         */
        List<?> checked(@Nullable Object answer) {
            if (answer instanceof List<?> parts && (isReservation ? isRecord(parts) : isNamed(parts))) {
                return parts;
            }
            throw new IllegalStateException("Redis gave an answer that no script gives");
        }

        private static boolean isRecord(List<?> parts) {
            return parts.size() == 2 && parts.get(0) instanceof byte[] && parts.get(1) instanceof Long;
        }

        private boolean isNamed(List<?> parts) {
            boolean fits = parts.size() == names.size();
            for (int i = 0; fits && i < parts.size(); i++) {
                fits = parts.get(i) instanceof Long
                        || (parts.get(i) instanceof byte[] owner && PackedRecord.isOwner(owner, arguments.get(2 * i)));
            }
            return fits;
        }
    }

    static Scripts load(String prefix) {
        return new Scripts(
                prefix,
                Script.read("acquire"),
                Script.read("complete"),
                Script.read("amend"),
                Script.read("release"),
                Script.read("renew"));
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    byte[] name(Digest digest) {
        byte[] encoded = ENCODER.encode(digest.value().toArray(0, DIGEST_BYTES));
        byte[] name = Arrays.copyOf(ascii(prefix), prefix.length() + encoded.length);
        System.arraycopy(encoded, 0, name, prefix.length(), encoded.length);
        return name;
    }

    Step acquire(Reservation reservation) {
        return new Step(
                acquire,
                true,
                List.of(name(reservation.digest())),
                List.of(
                        PackedRecord.inProgress(reservation.fingerprint(), reservation.owner()),
                        millis(reservation.lease())));
    }

    Step complete(Hold hold, Bytes outcome, Duration retention) {
        return new Step(
                complete,
                false,
                List.of(name(hold.digest())),
                List.of(PackedRecord.inProgress(hold), PackedRecord.succeeded(hold, outcome), millis(retention)));
    }

    Step amend(Hold hold, Bytes outcome) {
        return new Step(
                amend,
                false,
                List.of(name(hold.digest())),
                List.of(PackedRecord.inProgress(hold), PackedRecord.succeeded(hold, outcome)));
    }

    Step release(Hold hold) {
        return new Step(
                release,
                false,
                List.of(name(hold.digest())),
                List.of(PackedRecord.inProgress(hold), PackedRecord.succeededHead(hold)));
    }

    Step renew(List<Renewal> renewals) {
        List<byte[]> names = new ArrayList<>(renewals.size());
        List<byte[]> arguments = new ArrayList<>(2 * renewals.size());
        for (Renewal renewal : renewals) {
            names.add(name(renewal.hold().digest()));
            arguments.add(PackedRecord.inProgress(renewal.hold()));
            arguments.add(millis(renewal.lease()));
        }
        return new Step(renew, false, names, arguments);
    }

    /** Whole milliseconds, at least one: a TTL of nothing would be refused. */
    private static byte[] millis(Duration duration) {
        long millis = duration.compareTo(LONGEST) > 0 ? LONGEST.toMillis() : Math.max(1, duration.toMillis());
        return ascii(Long.toString(millis));
    }
}
