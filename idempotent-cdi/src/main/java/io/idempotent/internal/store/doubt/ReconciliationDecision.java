// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.doubt;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.ResultNotStorableException;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.doubt.InDoubtRecords.InDoubtRecord;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.value.outcome.CallerTag;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * The decision about a record in doubt, that is, one whose call may or may not have taken effect. The record is
 * completed, released, or left in doubt.
 *
 * @param event the outcome that observers are notified of: done, not done, or still in doubt
 * @param outcome the outcome that is replayed to duplicates until the record expires; empty if the key is released or
 *     stays in doubt
 * @param pause the delay until the reconciler is called again, if the record stays in doubt
 * @param note the reason for the decision, which is stored for operators
 */
public record ReconciliationDecision(Outcome event, Optional<Bytes> outcome, Duration pause, String note) {
    private static final String HAPPENED = "happened: ";
    private static final String DID_NOT_HAPPEN = "did not happen: ";
    private static final String UNKNOWN = "unknown: ";

    /** The note of a reconciler's verdict begins with one of these labels, and that of an operator's decision never does. */
    public static final List<String> LABELS = List.of(HAPPENED, DID_NOT_HAPPEN, UNKNOWN);

    /**
     * Returns the decision that the call has succeeded. If the outcome is empty, the key is released instead of storing
     * a result.
     */
    public static ReconciliationDecision done(Optional<Bytes> outcome, String note) {
        return new ReconciliationDecision(Outcome.FOUND_DONE, outcome, Duration.ZERO, note);
    }

    /**
     * Returns the decision that the call has succeeded. The outcome is serialized and encrypted in the same way as that
     * of a normal call, and belongs to the caller of the interrupted attempt. If the operation may run again with the same key after a success ({@code whenSucceeded =
     * RUN_AGAIN}), the key is released and no outcome is stored.
     */
    public static ReconciliationDecision done(
            Operation operation, InDoubtRecord record, Function<OutcomeFormat, Bytes> outcome, String note) {
        if (operation.definition().whenSucceeded() == WhenSucceeded.RUN_AGAIN) {
            return done(Optional.empty(), note);
        }
        Bytes plain = outcome.apply(operation.outcomes());
        // The tag of nobody shows the HTTP module that no provider has seen this outcome yet.
        Optional<CallerTag> caller = CallerTag.in(record.owner())
                .or(() -> Optional.of(CallerTag.NOBODY)
                        .filter(any -> operation.outcomes().mayReachClient()));
        Bytes tagged = caller.map(tag -> tag.addedTo(plain)).orElse(plain);
        return done(Optional.of(operation.cipher().encrypt(record.hold().digest(), tagged)), note);
    }

    /** Returns the decision that the call did not take effect, which releases its key. */
    public static ReconciliationDecision notDone(String note) {
        return new ReconciliationDecision(Outcome.FOUND_NOT_DONE, Optional.empty(), Duration.ZERO, note);
    }

    /**
     * Returns the decision that the call's outcome is still unknown, and that the application's reconciler is asked
     * again after a pause.
     */
    public static ReconciliationDecision stillInDoubt(Duration pause, String note) {
        return new ReconciliationDecision(Outcome.STILL_IN_DOUBT, Optional.empty(), pause, note);
    }

    /** Returns whether it is still unknown if the call took effect. */
    public boolean isStillInDoubt() {
        return event == Outcome.STILL_IN_DOUBT;
    }

    /**
     * Converts the reconciler's verdict on whether a call took effect into a change of the call's record.
     *
     * @param found the verdict; null, which a reconciler may return against its contract, counts as unknown
     * @param operation the operation of the record
     * @param record the record that the reconciler examined
     * @param settings provides the pauses between calls of the reconciler
     * @return the decision
     */
    public static ReconciliationDecision of(
            @Nullable Verdict found, Operation operation, InDoubtRecord record, Settings.Reconciling settings) {
        Verdict verdict = found == null ? Verdict.unknown("the reconciler returned null") : found;
        return switch (verdict.finding()) {
            case FOUND_DONE ->
                done(operation, record, format -> serializeOutcome(format, verdict), HAPPENED + verdict.reason());
            case FOUND_NOT_DONE -> notDone(DID_NOT_HAPPEN + verdict.reason());
            default -> stillInDoubt(pause(record.timesAsked(), settings), UNKNOWN + verdict.reason());
        };
    }

    /**
     * Serializes the result that a reconciler reported for a call that took effect. If it reported none, or the result
     * cannot be stored, this returns an outcome that means "succeeded, but the result is not available". The call must
     * still count as done, so that it does not run again.
     */
    private static Bytes serializeOutcome(OutcomeFormat outcomes, Verdict verdict) {
        try {
            return verdict.hasResult() ? outcomes.found(verdict.result().orElse(null)) : outcomes.gone();
        } catch (ResultNotStorableException unstorable) {
            Warnings.log(new Problem(
                    Message.RESULT_NOT_STORED,
                    "operation '" + unstorable.operation() + "'",
                    "Duplicates of a call that a reconciler settled will get no result. "
                            + OutcomeFormat.describe(unstorable)));
            return outcomes.gone();
        }
    }

    /**
     * Returns the delay until the reconciler is called again. The delay doubles with each call, up to the configured
     * maximum. The doubling stops after 30 times to prevent an overflow; by then the delay has reached any maximum.
     */
    private static Duration pause(int timesAsked, Settings.Reconciling settings) {
        Duration doubled = settings.pause().multipliedBy(1L << Math.min(30, timesAsked - 1));
        return doubled.compareTo(settings.longestPause()) < 0 ? doubled : settings.longestPause();
    }
}
