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
 * The outcome of a request whose retry must get the response as it was sent. The commit stores the outcome without a
 * response, and one more statement adds the response. Meanwhile the response is <em>awaited</em>, and duplicates treat
 * the request as in progress.
 *
 * <p>This is the content of {@link OutcomeKind#FILTERED}, {@link OutcomeKind#EXACT} and their kinds for rejections:
 *
 * <pre>
 *   byte   only in the exact kinds: 0 for {@link Rule#EXACT}, 1 for {@link Rule#EXACT_RESTRICTED}
 *   long   when the method ended or the wait was renewed, in epoch milliseconds; 0 if the response is not awaited
 *   int    the length of the next part
 *   then   the envelope of what the method returned or threw; {@link OutcomeKind#GONE} if that is withheld
 *   last   the envelope of the sent response; nothing if none was sent
 * </pre>
 */
public record FilteredOutcome(Rule rule, long awaitedAt, Bytes unfiltered, Bytes response) {
    /**
     * The time for which a record waits for its response under {@link Rule#TIMED}, and for which a duplicate blocks
     * until that response is stored.
     */
    public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private static final int HEAD = Long.BYTES + Integer.BYTES;

    /**
     * Describes how long a record waits for the sent response, and how the method's outcome may be used if no response
     * is stored.
     */
    public enum Rule {
        /** A response that takes longer than {@link #RESPONSE_TIMEOUT} counts as never sent, until it is stored. */
        TIMED,
        /**
         * The node that sends the response renews the record's wait until it has stored the response. If that node
         * dies, the method's outcome is replayed.
         */
        EXACT,
        /**
         * The node renews the record's wait as under {@link #EXACT}. But the method's outcome is only used to rebuild a
         * response that is compared with the sent one.
         */
        EXACT_RESTRICTED
    }

    /** Parses a stored outcome. Returns empty if the outcome is of another kind, or is damaged. */
    public static Optional<FilteredOutcome> read(Bytes envelope) {
        if (!isFiltered(envelope)) {
            return Optional.empty();
        }
        byte[] content = OutcomeKind.content(envelope);
        int start = isExact(envelope) ? 1 : 0;
        int body = start + HEAD;
        int length = content.length < body ? -1 : ByteBuffer.wrap(content).getInt(start + Long.BYTES);
        if (length < 0 || length > content.length - body) {
            return Optional.empty();
        }
        Rule exact = content[0] == 0 ? Rule.EXACT : Rule.EXACT_RESTRICTED;
        return Optional.of(new FilteredOutcome(
                        isExact(envelope) ? exact : Rule.TIMED,
                        ByteBuffer.wrap(content).getLong(start),
                        Bytes.of(Arrays.copyOfRange(content, body, body + length)),
                        Bytes.of(Arrays.copyOfRange(content, body + length, content.length))))
                .filter(read -> !isFiltered(read.unfiltered) && !isFiltered(read.response));
    }

    /** Returns whether an envelope, which may be encrypted, holds a {@code FilteredOutcome}. */
    public static boolean isFiltered(Bytes envelope) {
        OutcomeKind kind = OutcomeKind.of(envelope);
        return kind == OutcomeKind.FILTERED || kind == OutcomeKind.FILTERED_REJECTION || isExact(envelope);
    }

    /** Returns whether an envelope, which may be encrypted, holds a {@code FilteredOutcome} with one of the exact rules. */
    public static boolean isExact(Bytes envelope) {
        OutcomeKind kind = OutcomeKind.of(envelope);
        return kind == OutcomeKind.EXACT || kind == OutcomeKind.EXACT_REJECTION;
    }

    /**
     * Returns the outcome to store if its request has ended without a response. Under exact replay, no response is ever
     * rebuilt from that outcome, since a filter may have thrown in order to hold the response back.
     */
    public static Bytes unsent(Bytes envelope) {
        return read(envelope).map(FilteredOutcome::unsent).orElse(envelope);
    }

    private Bytes unsent() {
        if (rule != Rule.TIMED) {
            return with(OutcomeKind.GONE.withoutContent());
        }
        return isWithheld() ? with(Bytes.empty()) : unfiltered;
    }

    /** Returns the stored outcome with a new timestamp, so that duplicates keep waiting for its response. */
    public static Bytes renewed(Bytes envelope, Instant now) {
        return read(envelope)
                .map(read -> new FilteredOutcome(read.rule, now.toEpochMilli(), read.unfiltered, read.response).write())
                .orElse(envelope);
    }

    /**
     * Returns how long a record waits for its response under exact replay, unless the wait is renewed. After that time,
     * the node that was sending the response counts as dead.
     */
    public static Duration exactTimeout(Duration lease) {
        return lease.compareTo(RESPONSE_TIMEOUT) > 0 ? lease : RESPONSE_TIMEOUT;
    }

    /**
     * Returns whether the response may still be stored. A timestamp in the future counts, too, because the clock of the
     * sending node can be ahead.
     */
    public boolean isAwaited(Instant now, Duration lease) {
        Duration timeout = rule == Rule.TIMED ? RESPONSE_TIMEOUT : exactTimeout(lease);
        return Duration.between(Instant.ofEpochMilli(awaitedAt), now).abs().compareTo(timeout) < 0;
    }

    /** Returns whether the unfiltered outcome was left out of the record. */
    boolean isWithheld() {
        return OutcomeKind.of(unfiltered) == OutcomeKind.GONE;
    }

    /** Returns whether a duplicate can be served from the unfiltered outcome if no response is ever stored. */
    public boolean isReplayableWithoutResponse() {
        return !isWithheld() && rule != Rule.EXACT_RESTRICTED;
    }

    Bytes with(Bytes sent) {
        return new FilteredOutcome(rule, 0, unfiltered, sent).write();
    }

    Bytes write() {
        boolean isFailure = OutcomeKind.isFailure(unfiltered);
        int length = HEAD + unfiltered.length() + response.length();
        OutcomeKind kind;
        ByteBuffer content;
        if (rule == Rule.TIMED) {
            kind = isFailure ? OutcomeKind.FILTERED_REJECTION : OutcomeKind.FILTERED;
            content = ByteBuffer.allocate(length);
        } else {
            kind = isFailure ? OutcomeKind.EXACT_REJECTION : OutcomeKind.EXACT;
            content = ByteBuffer.allocate(1 + length).put((byte) (rule == Rule.EXACT ? 0 : 1));
        }
        content.putLong(awaitedAt)
                .putInt(unfiltered.length())
                .put(unfiltered.toArray())
                .put(response.toArray());
        return kind.envelope(content.array(), OutcomeKind.trace(unfiltered));
    }
}
