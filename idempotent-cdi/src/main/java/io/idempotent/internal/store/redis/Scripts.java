// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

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
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.internal.support.settings.TablePrefix;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Loads the Lua scripts, one for each state change of a record, and builds the requests ({@link Step}) that call them.
 *
 * <p>The Redis key of a record, called its name here, is a fixed prefix plus the first 24 bytes of the digest in
 * base64url. No client can therefore choose a Redis key or a cluster slot. Those 24 bytes take 32 characters, and are
 * enough to make a collision infeasible. The digest's 32 raw bytes are not used, because they could contain braces,
 * which select a cluster slot, and because operators could not type them. Thread-safe.
 */
final class Scripts {
    /**
     * Matches a valid key prefix. It excludes braces, which would put all records into one cluster slot, and the
     * wildcard characters of Redis key patterns.
     */
    private static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9:._-]{1,64}");

    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
    private static final int DIGEST_BYTES = 24;

    /**
     * The upper limit for a TTL, 100 years. Redis adds a TTL to its clock, and rejects the command if the sum
     * overflows.
     */
    private static final Duration MAX_TTL = Duration.ofDays(36_500);

    private static final Digest NO_IDENTITY = new Digest(Bytes.of(new byte[Digest.LENGTH]));

    /** The names of the Lua files beside this class. */
    private static final List<String> NAMES = List.of(
            "acquire",
            "read",
            "complete",
            "amend",
            "release",
            "renew",
            "evict",
            "expire",
            "save-second",
            "find-second");

    private final String prefix;
    private final Digest identity;
    private final Map<String, Script> scripts;

    private Scripts(String prefix, Digest identity, Map<String, Script> scripts) {
        this.prefix = prefix;
        this.identity = identity;
        this.scripts = scripts;
    }

    static Scripts load(String prefix) {
        requirePrefix(prefix);
        Map<String, Script> byName =
                NAMES.stream().collect(Collectors.toUnmodifiableMap(name -> name, name -> Script.of(read(name))));
        return new Scripts(prefix, NO_IDENTITY, byName);
    }

    static String read(String name) {
        try (InputStream text = Scripts.class.getResourceAsStream(name + ".lua")) {
            return new String(Objects.requireNonNull(text, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Returns a copy of these scripts that uses separate Redis keys for one database, so that several databases can use
     * the same Redis as their cache. The copy derives each Redis key from the record's digest XOR the database's
     * identity. A collision between two databases is as unlikely as two equal digests.
     */
    Scripts ofDatabase(Digest database) {
        return new Scripts(prefix, database, scripts);
    }

    /**
     * Returns a copy of these scripts whose Redis keys also contain the application's table prefix. It follows the key
     * prefix, so that access rules for the key prefix still match. Without a table prefix, the keys do not change.
     */
    Scripts with(TablePrefix tables) {
        return new Scripts(tables.appendTo(prefix), identity, scripts);
    }

    static void requirePrefix(String prefix) {
        if (!ALLOWED.matcher(prefix).matches()) {
            throw new IllegalArgumentException(
                    "idempotent.redis.key-prefix must have 1 to 64 letters, digits, colons, dots, underscores or hyphens");
        }
    }

    /**
     * A Lua script. Its source file documents its arguments and its reply.
     *
     * @param text the source code
     * @param sha1 the hexadecimal SHA-1 hash of the source code, by which {@code EVALSHA} calls the script
     */
    record Script(String text, String sha1) {
        static Script of(String text) {
            try {
                byte[] digest = MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8));
                return new Script(text, HexFormat.of().formatHex(digest));
            } catch (NoSuchAlgorithmException missing) {
                throw new IllegalStateException(missing);
            }
        }
    }

    /**
     * One request to Redis: a script with its keys and arguments. A script confirms a change by returning the id of the
     * attempt that owns the record, so that no attempt mistakes another attempt's confirmation for its own.
     *
     * @param script the script to run
     * @param isReservation whether the request writes a record only if none exists; plain commands can then replace the
     *     script
     * @param names the Redis keys that the script accesses; in a cluster they must all be in one slot
     * @param arguments the script's arguments; the first argument for each record is the attempt's in-progress record,
     *     as {@link PackedRecord} encodes it
     */
    record Step(Script script, boolean isReservation, List<String> names, List<byte[]> arguments) {

        /**
         * Writes this request to the buffer as an {@code EVALSHA} command, which calls the script. A reservation is
         * written as plain commands with the same effect instead, because Redis runs them in half the time.
         *
         * @param hasSetGet whether the Redis node supports {@code SET … NX GET}
         */
        void write(ByteBuf out, boolean hasSetGet) {
            if (isReservation) {
                String name = names.get(0);
                if (hasSetGet) {
                    Resp.write(out, "SET", name, arguments.get(0), "NX", "GET", "PX", arguments.get(1));
                } else {
                    Resp.write(out, "SET", name, arguments.get(0), "NX", "PX", arguments.get(1));
                    Resp.write(out, "GET", name);
                }
                Resp.write(out, "PTTL", name);
                return;
            }
            Resp.begin(out, 3 + names.size() + arguments.size());
            Resp.word(out, "EVALSHA");
            Resp.word(out, script.sha1());
            Resp.word(out, Integer.toString(names.size()));
            names.forEach(name -> Resp.word(out, name));
            arguments.forEach(argument -> Resp.word(out, argument));
        }

        /** Returns how many replies Redis sends for the commands that {@link #write} produces. */
        int replies(boolean hasSetGet) {
            if (!isReservation) {
                return 1;
            }
            return hasSetGet ? 2 : 3;
        }

        /**
         * Combines Redis' replies to the commands that {@link #write} has sent for this request. The result has the
         * form that the request's Lua script returns, even if plain commands were sent instead of the script. Returns
         * null if a command failed, or if the record vanished between two commands. The request must then be retried as
         * a script.
         *
         * @param all the replies to all requests that were sent together
         * @param first the index of this request's first reply
         * @throws IllegalStateException if the replies do not belong to this request
         */
        @Nullable
        @SuppressWarnings("ReferenceEquality") // The reply is compared with a marker.
        List<?> combined(List<@Nullable Object> all, int first, boolean hasSetGet) {
            int end = first + replies(hasSetGet);
            for (int i = first; i < end; i++) {
                if (all.get(i) == Resp.ERROR) {
                    return null;
                }
            }
            if (!isReservation) {
                return checked(all.get(first));
            }
            // Determine the record that Redis stores now. A separate GET returns that record. SET with the GET option
            // returns the previous record instead, so nil means that it has just written this attempt's record.
            Object found = all.get(end - 2);
            Object record = found == null && hasSetGet ? arguments.get(0) : found;
            Object remaining = all.get(end - 1);
            boolean isGone = record == null || Long.valueOf(-2).equals(remaining);
            return isGone ? null : checked(Arrays.asList(record, remaining));
        }

        /**
         * Returns Redis' reply as a list, after checking that it can be the reply to this request. It must have the
         * expected form, and any owner id in it must be that of the requesting attempt.
         *
         * @throws IllegalStateException if the reply cannot belong to this request
         */
        List<?> checked(@Nullable Object reply) {
            if (reply instanceof List<?> parts && (isReservation ? isRecord(parts) : isNamed(parts) || isRead(parts))) {
                return parts;
            }
            throw new IllegalStateException("Redis returned a reply that no script returns");
        }

        /**
         * Returns whether this request only reads a record, and the reply is a record. A request without arguments is a
         * read. The record may belong to any attempt, so its owner is not checked.
         */
        private boolean isRead(List<?> parts) {
            return arguments.isEmpty() && isRecord(parts);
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

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Returns the Redis key of a record. The key is not cached, because computing it is cheaper than a lookup in a
     * cache that threads share.
     */
    String name(Digest digest) {
        byte[] bytes = digest.value().toArray(0, DIGEST_BYTES);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] ^= identity.value().byteAt(i);
        }
        return prefix + ENCODER.encodeToString(bytes);
    }

    private Script script(String name) {
        return Objects.requireNonNull(scripts.get(name));
    }

    Step read(Digest digest) {
        return new Step(script("read"), false, List.of(name(digest)), List.of());
    }

    Step acquire(Hold hold, Duration lease) {
        return new Step(
                script("acquire"),
                true,
                List.of(name(hold.digest())),
                List.of(packRecordInProgress(hold), millis(lease)));
    }

    Step saveSecond(Digest digest, Fingerprint second, Duration time) {
        return new Step(script("save-second"), false, List.of(name(digest, second)), List.of(millis(time)));
    }

    Step findSecond(Digest digest, Fingerprint second) {
        return new Step(script("find-second"), false, List.of(name(digest, second)), List.of());
    }

    private String name(Digest digest, Fingerprint second) {
        return name(digest) + ":" + ENCODER.encodeToString(second.value().toArray());
    }

    Step complete(Hold hold, Bytes outcome, Duration retention) {
        return transition(
                "complete",
                hold,
                List.of(packRecordInProgress(hold), packCompletedRecord(hold, outcome), millis(retention)));
    }

    Step amend(Hold hold, Bytes outcome) {
        return transition("amend", hold, List.of(packRecordInProgress(hold), packCompletedRecord(hold, outcome)));
    }

    Step release(Hold hold) {
        return transition("release", hold, List.of(packRecordInProgress(hold), packSuccessPrefix(hold)));
    }

    Step deleteSuccessOfDueJob(Hold hold) {
        return transition("expire", hold, List.of(packRecordInProgress(hold), packSuccessPrefix(hold)));
    }

    Step evict(Hold hold) {
        return transition("evict", hold, List.of(packRecordInProgress(hold)));
    }

    /** Returns the bytes by which a script recognizes this attempt's success. They are only compared, and never written. */
    private byte[] packSuccessPrefix(Hold hold) {
        return packCompletedRecord(hold, Bytes.empty());
    }

    private byte[] packRecordInProgress(Hold hold) {
        return identity.equals(NO_IDENTITY) ? PackedRecord.inProgress(hold) : PackedRecord.inProgressInCache(hold);
    }

    private byte[] packCompletedRecord(Hold hold, Bytes outcome) {
        return identity.equals(NO_IDENTITY) ? PackedRecord.succeeded(hold, outcome) : PackedRecord.marker(hold);
    }

    private Step transition(String script, Hold hold, List<byte[]> arguments) {
        return new Step(script(script), false, List.of(name(hold.digest())), arguments);
    }

    Step renew(List<Renewal> renewals) {
        List<String> names = new ArrayList<>(renewals.size());
        List<byte[]> arguments = new ArrayList<>(2 * renewals.size());
        for (Renewal renewal : renewals) {
            names.add(name(renewal.hold().digest()));
            arguments.add(packRecordInProgress(renewal.hold()));
            arguments.add(millis(renewal.lease()));
        }
        return new Step(script("renew"), false, names, arguments);
    }

    /** Formats a TTL in whole milliseconds. The result is at least 1, because Redis rejects a TTL of zero. */
    private static byte[] millis(Duration duration) {
        long millis = duration.compareTo(MAX_TTL) > 0 ? MAX_TTL.toMillis() : Math.max(1, duration.toMillis());
        return ascii(Long.toString(millis));
    }
}
