// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.outcome;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

import io.idempotent.spi.Bytes;

/**
 * The outcome of an HTTP request whose retry must get the response exactly as it was sent, after all response filters.
 * It is stored in two steps. The method's transaction stores the method's result or exception, and a later statement
 * adds the sent response. In between, the response is <em>awaited</em>, and duplicates treat the request as in
 * progress.
 *
 * <p>The bytes below are stored for {@link OutcomeKind#FILTERED}, {@link OutcomeKind#EXACT} and the two corresponding
 * kinds for exceptions:
 *
 * <pre>
 *   byte   only in the exact kinds: 0 for {@link Rule#EXACT}, 1 for {@link Rule#EXACT_RESTRICTED}
 *   long   when the method ended or its node last signalled that it is alive, in epoch milliseconds;
 *          0 if the response is not awaited
 *   int    the length of the next part
 *   then   the envelope of what the method returned or threw; {@link OutcomeKind#GONE} if that is withheld
 *   last   the envelope of the sent response; nothing if none was sent
 * </pre>
 */
public record OutcomeWithResponse(Rule rule, long awaitedAt, Bytes unfiltered, Bytes response) {
    /**
     * How long duplicates wait, after the method has ended, for the first request's response to be stored. Under
     * {@link Rule#TIMED}, the response counts as never sent after this time.
     */
    public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private static final int HEAD = Long.BYTES + Integer.BYTES;

    /**
     * Decides how long duplicates wait for the first request's response to be stored, and whether they may get the
     * method's own outcome if no response is ever stored.
     */
    enum Rule {
        /**
         * Duplicates wait at most {@link #RESPONSE_TIMEOUT} for the first request's HTTP response to be stored. If the
         * response is not stored by then, they act as if it had never been sent. A response that is stored later is
         * still replayed from then on. Only releases before 2.0 write this rule.
         */
        TIMED,
        /**
         * Duplicates wait for as long as the node that sends the response is alive. That node keeps updating the
         * record's timestamp until it has stored the response. If the node dies first, duplicates get the method's own
         * outcome.
         */
        EXACT,
        /**
         * Duplicates wait for the response as under {@link #EXACT}, but never get the method's own outcome directly,
         * because it may contain data that a response filter hides.
         */
        EXACT_RESTRICTED
    }

    /** Parses a stored outcome. Returns empty if the outcome is of another kind, or is damaged. */
    public static Optional<OutcomeWithResponse> read(Bytes envelope) {
        if (!isStoredIn(envelope)) {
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
        Rule rule = isExact(envelope) ? exact : Rule.TIMED;
        Bytes unfiltered = Bytes.of(Arrays.copyOfRange(content, body, body + length));
        Bytes response = Bytes.of(Arrays.copyOfRange(content, body + length, content.length));
        return Optional.of(
                        new OutcomeWithResponse(rule, ByteBuffer.wrap(content).getLong(start), unfiltered, response))
                .filter(read -> !isStoredIn(read.unfiltered) && !isStoredIn(read.response));
    }

    /** Returns whether the stored bytes of an outcome, which may be encrypted, hold an {@code OutcomeWithResponse}. */
    public static boolean isStoredIn(Bytes envelope) {
        OutcomeKind kind = OutcomeKind.of(envelope);
        return kind == OutcomeKind.FILTERED || kind == OutcomeKind.FILTERED_REJECTION || isExact(envelope);
    }

    /**
     * Returns whether the stored bytes of an outcome, which may be encrypted, hold an {@code OutcomeWithResponse} with
     * {@link Rule#EXACT} or {@link Rule#EXACT_RESTRICTED}.
     */
    public static boolean isExact(Bytes envelope) {
        OutcomeKind kind = OutcomeKind.of(envelope);
        return kind == OutcomeKind.EXACT || kind == OutcomeKind.EXACT_REJECTION;
    }

    /**
     * Returns the outcome to store if the HTTP request has ended without sending a response. Under any
     * rule but {@link Rule#TIMED}, the outcome is marked so that a retry never gets a response that is rebuilt from
     * the method's result. The reason is that a response filter may have thrown on purpose, to hide that result from
     * the client. An outcome that already has a response is returned unchanged.
     */
    public static Bytes unsent(Bytes envelope) {
        return withoutResponse(envelope).map(OutcomeWithResponse::unsent).orElse(envelope);
    }

    private static Optional<OutcomeWithResponse> withoutResponse(Bytes envelope) {
        return read(envelope).filter(outcome -> outcome.response.length() == 0);
    }

    Bytes unsent() {
        if (rule != Rule.TIMED) {
            return with(OutcomeKind.GONE.withoutContent());
        }
        return isWithheld() ? with(Bytes.empty()) : unfiltered;
    }

    /**
     * Returns the stored outcome with its timestamp set to now. The timestamp shows that the node that sends the first
     * request's HTTP response is still alive, so duplicates keep waiting for that response.
     */
    public static Bytes renewed(Bytes envelope, Instant now) {
        return withoutResponse(envelope)
                .map(read ->
                        new OutcomeWithResponse(read.rule, now.toEpochMilli(), read.unfiltered, read.response).write())
                .orElse(envelope);
    }

    /**
     * Returns how long duplicates wait for the response after the record's timestamp was last updated, under the two
     * {@code EXACT} rules. After that time, the response is overdue.
     */
    public static Duration exactTimeout(Duration lease) {
        return lease.compareTo(RESPONSE_TIMEOUT) > 0 ? lease : RESPONSE_TIMEOUT;
    }

    /**
     * Returns whether duplicates should still wait for the first request's response to be stored. The record's
     * timestamp may lie slightly in the future, because the clock of the node that sends the response can be ahead.
     */
    public boolean isAwaited(Instant now, Duration lease) {
        Duration timeout = rule == Rule.TIMED ? RESPONSE_TIMEOUT : exactTimeout(lease);
        return Duration.between(Instant.ofEpochMilli(awaitedAt), now).abs().compareTo(timeout) < 0;
    }

    /** Returns whether the timestamp has expired, although the request has never recorded its end. */
    public boolean isOverdue(Instant now, Duration lease) {
        return rule != Rule.TIMED && awaitedAt != 0 && !isAwaited(now, lease);
    }

    /**
     * Returns whether the method's own result or exception was left out of the record, so that only the sent response
     * can be replayed.
     */
    public boolean isWithheld() {
        return OutcomeKind.of(unfiltered) == OutcomeKind.GONE;
    }

    /**
     * Returns whether a duplicate may get the method's own result or exception if the sent response is never stored.
     */
    boolean isReplayableWithoutResponse() {
        return !isWithheld() && rule != Rule.EXACT_RESTRICTED;
    }

    Bytes with(Bytes sent) {
        return new OutcomeWithResponse(rule, 0, unfiltered, sent).write();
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
