// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.reconcile;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.ResultNotStorableException;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.reconcile.InDoubtRecords.InDoubtRecord;
import io.idempotent.internal.result.OutcomeFormat;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of a record in doubt.
 *
 * @param event done, not done, or still in doubt; what observers are notified
 * @param outcome what is replayed to duplicates, for as long as the reservation asked for; empty if the key is released
 * @param pause how long the application is not asked again, if the record stays in doubt
 * @param note why, for people who look into the store
 */
public record ReconciliationDecision(Outcome event, Optional<Bytes> outcome, Duration pause, String note) {

    /** The call is done; without an outcome its success releases the key. */
    public static ReconciliationDecision done(Optional<Bytes> outcome, String note) {
        return new ReconciliationDecision(Outcome.FOUND_DONE, outcome, Duration.ZERO, note);
    }

    /** The call is done, and its outcome is stored as the call itself would have stored it. */
    public static ReconciliationDecision done(
            Operation operation, InDoubtRecord record, Function<OutcomeFormat, Bytes> outcome, String note) {
        if (operation.definition().whenSucceeded() == WhenSucceeded.RUN_AGAIN) {
            return done(Optional.empty(), note);
        }
        Bytes plain = outcome.apply(operation.outcomes());
        return done(Optional.of(operation.cipher().encrypt(record.hold().digest(), plain)), note);
    }

    /** The key is released. */
    public static ReconciliationDecision notDone(String note) {
        return new ReconciliationDecision(Outcome.FOUND_NOT_DONE, Optional.empty(), Duration.ZERO, note);
    }

    /** It stays in doubt, and the application is asked again after a pause. */
    public static ReconciliationDecision open(Duration pause, String note) {
        return new ReconciliationDecision(Outcome.STILL_IN_DOUBT, Optional.empty(), pause, note);
    }

    /** Whether the record stays in doubt. */
    public boolean isOpen() {
        return event == Outcome.STILL_IN_DOUBT;
    }

    /**
     * Maps a reconciler's verdict to a change of the record.
     *
     * @param found what it found; null, which a bean may return against its contract, counts as unknown
     * @param operation the operation of the record
     * @param record the record that it was asked about
     * @param settings how long the pauses are
     * @return the decision
     */
    static ReconciliationDecision of(
            @Nullable Verdict found, Operation operation, InDoubtRecord record, Settings.Reconciling settings) {
        Verdict verdict = found == null ? Verdict.unknown("the reconciler returned null") : found;
        return switch (verdict.finding()) {
            case FOUND_DONE ->
                done(operation, record, format -> outcome(format, verdict), "happened: " + verdict.reason());
            case FOUND_NOT_DONE -> notDone("did not happen: " + verdict.reason());
            default -> open(pause(record.timesAsked(), settings), "unknown: " + verdict.reason());
        };
    }

    /** It happened: a result that cannot be stored must not make it look undone. */
    private static Bytes outcome(OutcomeFormat outcomes, Verdict verdict) {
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

    /** Exponential backoff; after 30 doublings any pause is the longest. */
    private static Duration pause(int timesAsked, Settings.Reconciling settings) {
        Duration doubled = settings.pause().multipliedBy(1L << Math.min(30, timesAsked - 1));
        return doubled.compareTo(settings.longestPause()) < 0 ? doubled : settings.longestPause();
    }
}
