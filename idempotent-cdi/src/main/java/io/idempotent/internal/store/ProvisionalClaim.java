// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

import io.idempotent.internal.result.OutcomeKind;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.spi.Bytes;

/**
 * What a claim records until its commit point, if DDL can commit it before that. It is an outcome of kind {@link OutcomeKind#GONE} in
 * envelope version 1, whose content is the time of the claim: 8 bytes of epoch milliseconds. Earlier releases ignore that content.
 */
public final class ProvisionalClaim {
    private static final Bytes HEADER = OutcomeKind.GONE.withoutContent();

    private ProvisionalClaim() {}

    public static Bytes at(Instant time) {
        return Bytes.joined(
                HEADER.toArray(),
                ByteBuffer.allocate(Long.BYTES).putLong(time.toEpochMilli()).array());
    }

    /** When the claim was made; empty for any other outcome. */
    public static Optional<Instant> timeOf(Bytes outcome) {
        return outcome.length() == HEADER.length() + Long.BYTES
                        && Bytes.of(outcome.toArray(0, HEADER.length())).equals(HEADER)
                ? Optional.of(
                        Instant.ofEpochMilli(ByteBuffer.wrap(outcome.toArray()).getLong(HEADER.length())))
                : Optional.empty();
    }

    public static void warn(Warnings warnings) {
        warnings.each(
                Message.IMPLICIT_COMMIT,
                "the database committed a call before its method had ended, as it does before DDL such as CREATE TABLE or TRUNCATE."
                        + " If the call fails, a retry repeats what it wrote until then. Run DDL in a transaction of its own");
    }
}
