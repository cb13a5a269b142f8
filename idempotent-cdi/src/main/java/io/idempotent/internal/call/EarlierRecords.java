// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.internal.operation.Call;
import io.idempotent.internal.result.OutcomeKind;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.EarlierFingerprints;
import io.idempotent.spi.EarlierFingerprints.Match;
import io.idempotent.spi.IdempotencyStore;

/**
 * Recognizes a retry whose record was stored under earlier fingerprint rules ({@link EarlierFingerprints}). The record
 * is only read for this, so no method runs and no record is created under an earlier fingerprint.
 */
final class EarlierRecords {
    private EarlierRecords() {}

    /** Compares the record with the call's earlier fingerprints if the store has replied "mismatch". Returns other replies unchanged. */
    static Acquisition recheckMismatch(IdempotencyStore store, Call call, Acquisition reply) {
        if (!reply.equals(Acquisition.Refused.MISMATCH) || call.earlier().equals(EarlierFingerprints.NONE)) {
            return reply;
        }
        AtomicReference<Match> match = new AtomicReference<>(Match.DIFFERENT);
        Acquisition found = store.inspect(call.digest(), stored -> {
            // The record may have been replaced since the mismatch.
            match.set(
                    stored.equals(call.fingerprint())
                            ? Match.SAME
                            : call.earlier().compare(stored));
            return match.get() != Match.DIFFERENT;
        });
        return match.get() == Match.UNKNOWN ? uncompared(call, found) : found;
    }

    /**
     * Returns the reply for a record whose fingerprint cannot be compared, so that it may belong to this request or to
     * another. A replay could return the wrong response, and "use a new key" could make the client pay twice. So the
     * request is rejected as a conflict, unless the record is certainly newer than format 1 and thus a real mismatch.
     */
    private static Acquisition uncompared(Call call, Acquisition found) {
        if (found instanceof Acquisition.Succeeded done) {
            return OutcomeKind.mayBeFormat1(done.outcome())
                    ? new Acquisition.Succeeded(call.operation().outcomes().gone(), done.remainingRetention())
                    : Acquisition.Refused.MISMATCH;
        }
        // Reply "in progress" instead of "in doubt", which an operation may acknowledge with a 2xx status.
        return found.equals(Acquisition.Refused.IN_DOUBT) ? new Acquisition.InProgress(Duration.ofSeconds(1)) : found;
    }
}
