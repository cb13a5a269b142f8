// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;

/**
 * Records that a failed attempt may have sent a child key to another system, and the fingerprints of that attempt's
 * payload. A child key is an idempotency key that an attempt derives for its own outgoing calls.
 *
 * <p>This value is stored in the outcome field of an unfinished or released record, because earlier releases of the
 * library ignore that field in such a record. The format is one byte with the value 0, one byte for {@code isCertain}
 * (1 or 0), the fingerprint, and the second fingerprint if there is one.
 *
 * @param isCertain false if the attempt's lease expired, so that it never reported whether it had used a child key
 */
public record ChildKeyUse(boolean isCertain, Fingerprint fingerprint, Optional<Fingerprint> secondFingerprint) {
    private static final int SHORT = 2 + Fingerprint.LENGTH;
    private static final int LONG = SHORT + Fingerprint.LENGTH;

    /**
     * A store that retains the record of a failed attempt. It can then tell a retry whether that attempt may have sent
     * a derived idempotency key (a child key) to another system.
     */
    public interface Store {
        /**
         * Returns the note that an earlier, failed attempt may have sent a derived key to another system, if the record
         * that was just acquired has such a note. A second call returns empty.
         */
        Optional<ChildKeyUse> takeEarlierUse(Hold hold);

        /**
         * Notes in a released record that its failed attempt may have sent a derived key to another system. The record
         * is then retained for the given time, so that a retry finds the note.
         */
        Transition recordUse(Hold hold, ChildKeyUse use, Duration retention);
    }

    public Bytes toBytes() {
        ByteBuffer content = ByteBuffer.allocate(secondFingerprint.isPresent() ? LONG : SHORT)
                .put((byte) 0)
                .put((byte) (isCertain ? 1 : 0))
                .put(fingerprint.value().toArray());
        secondFingerprint.ifPresent(second -> content.put(second.value().toArray()));
        return Bytes.of(content.array());
    }

    /**
     * Parses the format of {@link #toBytes}. Returns empty if the bytes are an ordinary outcome. The first byte shows
     * the difference: it is 0 in this format, and never 0 in an outcome.
     */
    public static Optional<ChildKeyUse> read(Bytes stored) {
        if ((stored.length() != SHORT && stored.length() != LONG) || stored.byteAt(0) != 0) {
            return Optional.empty();
        }
        return Optional.of(new ChildKeyUse(
                stored.byteAt(1) == 1,
                fingerprintAt(2, stored),
                stored.length() == LONG ? Optional.of(fingerprintAt(SHORT, stored)) : Optional.empty()));
    }

    private static Fingerprint fingerprintAt(int start, Bytes stored) {
        return new Fingerprint(Bytes.of(Arrays.copyOfRange(stored.toArray(), start, start + Fingerprint.LENGTH)));
    }
}
