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
 * The payload of a failed attempt, which the receiver of its child keys may have seen.
 *
 * <p>It is stored in place of the outcome of an unfinished or released record, where no earlier release reads one: a
 * zero byte, 1 or 0 for {@code isCertain}, the fingerprint, and the second fingerprint if there is one.
 *
 * @param isCertain false if the attempt's lease expired, so that it never reported whether it had used a child key
 */
public record ChildKeyUse(boolean isCertain, Fingerprint fingerprint, Optional<Fingerprint> secondFingerprint) {
    private static final int SHORT = 2 + Fingerprint.LENGTH;
    private static final int LONG = SHORT + Fingerprint.LENGTH;

    /** A store whose records survive a failed attempt. */
    public interface Store {
        /** Returns the use that the record had when it was acquired, once. */
        Optional<ChildKeyUse> takeEarlierUse(Hold hold);

        /** Notes a use in a record that this owner has released, and retains that record. */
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

    /** Returns nothing for an outcome, which never begins with a zero byte. */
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
