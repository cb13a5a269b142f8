// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.result;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

import io.idempotent.spi.Bytes;

/**
 * The outcome of a request behind an opaque provider, whose retry must get the response as it was sent. It is the
 * content of {@link OutcomeKind#FILTERED} and {@link OutcomeKind#FILTERED_REJECTION}:
 *
 * <pre>
 *   long   when the method ended, in epoch milliseconds; 0 if the response is no longer awaited
 *   int    the length of the next part
 *   then   the envelope of what the method returned or threw; {@link OutcomeKind#GONE} if that is withheld
 *   last   the envelope of the sent response; nothing if none was sent
 * </pre>
 */
public record FilteredOutcome(long endedAt, Bytes unfiltered, Bytes response) {
    /** A response that takes longer counts as never sent, until it is stored. */
    public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private static final int HEAD = Long.BYTES + Integer.BYTES;

    /** Returns nothing for an envelope of another kind, and for a damaged one. */
    public static Optional<FilteredOutcome> read(Bytes envelope) {
        if (!isFiltered(envelope)) {
            return Optional.empty();
        }
        byte[] content = OutcomeKind.content(envelope);
        int length = content.length < HEAD ? -1 : ByteBuffer.wrap(content).getInt(Long.BYTES);
        if (length < 0 || length > content.length - HEAD) {
            return Optional.empty();
        }
        return Optional.of(new FilteredOutcome(
                        ByteBuffer.wrap(content).getLong(),
                        Bytes.of(Arrays.copyOfRange(content, HEAD, HEAD + length)),
                        Bytes.of(Arrays.copyOfRange(content, HEAD + length, content.length))))
                .filter(read -> !isFiltered(read.unfiltered) && !isFiltered(read.response));
    }

    public static boolean isFiltered(Bytes envelope) {
        OutcomeKind kind = OutcomeKind.of(envelope);
        return kind == OutcomeKind.FILTERED || kind == OutcomeKind.FILTERED_REJECTION;
    }

    /** Returns what remains of any outcome if its request has ended without a response. */
    public static Bytes unsent(Bytes envelope) {
        return read(envelope)
                .map(read -> read.isWithheld() ? read.with(Bytes.empty()) : read.unfiltered)
                .orElse(envelope);
    }

    /** Whether the response may still be on its way. The clock of its node can be ahead. */
    public boolean isAwaited(Instant now) {
        return Duration.between(Instant.ofEpochMilli(endedAt), now).abs().compareTo(RESPONSE_TIMEOUT) < 0;
    }

    /** Whether only the sent response can be replayed. */
    public boolean isWithheld() {
        return OutcomeKind.of(unfiltered) == OutcomeKind.GONE;
    }

    Bytes with(Bytes sent) {
        return new FilteredOutcome(0, unfiltered, sent).write();
    }

    Bytes write() {
        OutcomeKind kind = OutcomeKind.isFailure(unfiltered) ? OutcomeKind.FILTERED_REJECTION : OutcomeKind.FILTERED;
        return kind.envelope(
                ByteBuffer.allocate(HEAD + unfiltered.length() + response.length())
                        .putLong(endedAt)
                        .putInt(unfiltered.length())
                        .put(unfiltered.toArray())
                        .put(response.toArray())
                        .array(),
                OutcomeKind.trace(unfiltered));
    }
}
