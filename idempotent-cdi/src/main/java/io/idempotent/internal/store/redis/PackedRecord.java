// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Predicate;

import io.idempotent.internal.value.outcome.KeySecret;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;

/**
 * Encodes and decodes a record in Redis. A record is one string, because a Redis hash would cost 50% more memory and
 * time.
 *
 * <pre>
 *                  IN_PROGRESS                           SUCCEEDED
 *   byte  0        format version, 1                     format version, 2
 *   byte  1        state, 1                              state, 2
 *   bytes 2..17    fingerprint                           fingerprint
 *   bytes 18..     owner, 16 bytes, most significant     the first 4 of them
 *                  first
 *   bytes 22..                                           outcome
 * </pre>
 *
 * <p>The owner is the random id of the attempt that wrote the record. A record in progress holds the whole id, which
 * every write compares. A succeeded record is never overwritten by another attempt, so it holds only a prefix of the
 * id. The prefix is enough to recognize an attempt that resends its own last command, and lets Redis allocate a smaller
 * block of memory.
 *
 * <p>If Redis is a cache in front of a database, a succeeded record is only a <em>marker</em>: it has a fixed dummy
 * fingerprint and no outcome. No call can match it, so the database decides on each duplicate.
 *
 * <p>If Redis is the only store, a record with a {@linkplain KeySecret keyed} fingerprint has the version 3 in place of
 * 1, and 4 in place of 2. A node of 2.0.0 then asks for a retry, instead of reporting a reused key.
 *
 * <p>The Lua scripts depend on this layout, too. Each release reads the records of the previous one. A record with an
 * unknown format version is never overwritten or deleted. For such a record, {@code acquire} reports the store as
 * unavailable. Every other command reports {@code NOT_OWNER}, because a node of another release, and thus another
 * attempt, must have written the record.
 */
final class PackedRecord {
    private static final byte IN_PROGRESS_VERSION = 1;
    private static final byte IN_PROGRESS = 1;
    private static final byte SUCCEEDED_VERSION = 2;
    private static final byte SUCCEEDED = 2;
    private static final byte KEYED_IN_PROGRESS_VERSION = 3;
    private static final byte KEYED_SUCCEEDED_VERSION = 4;
    private static final int OWNER_LENGTH = 16;
    private static final int OWNER_PREFIX_LENGTH = 4;
    private static final int FIXED = 2 + Fingerprint.LENGTH;

    private static final Fingerprint MARKER = new Fingerprint(Bytes.of(Scripts.ascii("completed-marker")));

    private PackedRecord() {}

    static byte[] inProgress(Hold hold) {
        return inProgress(
                hold, KeySecret.isKeyed(hold.fingerprint()) ? KEYED_IN_PROGRESS_VERSION : IN_PROGRESS_VERSION);
    }

    /** A cache needs no version for a keyed fingerprint, because the database decides on each mismatch. */
    static byte[] inProgressInCache(Hold hold) {
        return inProgress(hold, IN_PROGRESS_VERSION);
    }

    private static byte[] inProgress(Hold hold, byte version) {
        return beginRecord(version, IN_PROGRESS, hold.fingerprint(), OWNER_LENGTH)
                .putLong(hold.owner().id().getMostSignificantBits())
                .putLong(hold.owner().id().getLeastSignificantBits())
                .array();
    }

    static byte[] succeeded(Hold hold, Bytes outcome) {
        byte version = KeySecret.isKeyed(hold.fingerprint()) ? KEYED_SUCCEEDED_VERSION : SUCCEEDED_VERSION;
        ByteBuffer head = beginRecord(version, SUCCEEDED, hold.fingerprint(), OWNER_PREFIX_LENGTH + outcome.length())
                .putInt((int) (hold.owner().id().getMostSignificantBits() >>> Integer.SIZE));
        return outcome.appendTo(head).array();
    }

    static byte[] marker(Hold hold) {
        return succeeded(new Hold(hold.digest(), MARKER, hold.owner(), hold.fence()), Bytes.empty());
    }

    /** Returns whether the owner id in a script's reply equals the owner id in a packed in-progress record. */
    static boolean isOwner(byte[] name, byte[] inProgress) {
        return Arrays.equals(name, 0, name.length, inProgress, FIXED, FIXED + OWNER_LENGTH);
    }

    /**
     * Converts Redis' reply to a reservation into an {@link Acquisition}, which says whether the attempt got the key.
     * The reply contains the record that Redis now stores, and its TTL.
     *
     * @param mine the record that the reservation writes if the key has none
     * @param hold the {@link Hold}, or proof of ownership, that the attempt gets if Redis stores {@code mine}
     * @param matches tests whether a stored fingerprint matches the call's payload
     */
    static Acquisition acquisition(List<?> reply, byte[] mine, Hold hold, Predicate<Fingerprint> matches) {
        // The attempt has acquired the key if the record in Redis is the one that it wrote. The "took over" flag is
        // always false: Redis deletes expired records, so it cannot know whether an earlier attempt had the key.
        return Arrays.equals((byte[]) reply.get(0), mine)
                ? new Acquisition.Acquired(hold, false)
                : inspection(reply, matches);
    }

    /** Converts a record that Redis returned, and its TTL, into the reply for a duplicate call. */
    static Acquisition inspection(List<?> reply, Predicate<Fingerprint> matches) {
        if (!(reply.get(0) instanceof byte[] present)) {
            return new Acquisition.InProgress(Duration.ZERO);
        }
        long remaining = (Long) reply.get(1);
        // The library gives every record a TTL, so a record without one was changed by someone else.
        if (!isReadable(present) || remaining < 0) {
            return Acquisition.unavailable(
                    new IllegalStateException("Redis holds a record in a format that this version cannot read"));
        }
        Fingerprint stored = new Fingerprint(Bytes.of(Arrays.copyOfRange(present, 2, FIXED)));
        if (!stored.equals(MARKER) && !matches.test(stored)) {
            return Acquisition.Refused.MISMATCH;
        }
        return present[1] == IN_PROGRESS
                ? new Acquisition.InProgress(Duration.ofMillis(remaining))
                : new Acquisition.Succeeded(
                        Bytes.of(Arrays.copyOfRange(present, FIXED + OWNER_PREFIX_LENGTH, present.length)),
                        Duration.ofMillis(Math.max(1, remaining)));
    }

    /**
     * Returns a hold for the attempt that wrote a succeeded record. The owner id is only correct in its prefix, which
     * is all that scripts compare in such a record.
     */
    static Hold holdOf(Digest digest, byte[] succeeded) {
        long prefix = (long) ByteBuffer.wrap(succeeded).getInt(FIXED) << Integer.SIZE;
        return new Hold(
                digest,
                new Fingerprint(Bytes.of(Arrays.copyOfRange(succeeded, 2, FIXED))),
                new Owner(new UUID(prefix, 0)),
                OptionalLong.empty());
    }

    /**
     * Converts the reply of a script that changes one record into a {@link Transition}, which says whether the change
     * was applied. All such scripts reply with the owner id on success, and otherwise with a number.
     */
    static Transition transition(List<?> reply) {
        Object part = reply.get(0);
        if (part instanceof byte[]) {
            return Transition.APPLIED;
        }
        return part.equals(0L) ? Transition.NOT_OWNER : Transition.ALREADY_COMPLETED;
    }

    private static boolean isReadable(byte[] record) {
        if (record.length < FIXED) {
            return false;
        }
        return switch (record[0]) {
            case IN_PROGRESS_VERSION, KEYED_IN_PROGRESS_VERSION ->
                record[1] == IN_PROGRESS && record.length == FIXED + OWNER_LENGTH;
            case SUCCEEDED_VERSION, KEYED_SUCCEEDED_VERSION ->
                record[1] == SUCCEEDED && record.length >= FIXED + OWNER_PREFIX_LENGTH;
            default -> false;
        };
    }

    /**
     * Allocates the buffer for a record and writes the common header. The buffer has room for {@code rest} more bytes.
     */
    private static ByteBuffer beginRecord(byte version, byte state, Fingerprint fingerprint, int rest) {
        return fingerprint
                .value()
                .appendTo(ByteBuffer.allocate(FIXED + rest).put(version).put(state));
    }
}
