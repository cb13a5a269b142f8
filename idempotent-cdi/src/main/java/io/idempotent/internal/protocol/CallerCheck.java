// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.bridge.Requester;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.CallerIdentity.Relation;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.value.outcome.CallerTag;
import io.idempotent.spi.Bytes;

/** Lets a stored outcome go back only to the caller for whom it was made. Every replay passes this check. */
final class CallerCheck {
    private CallerCheck() {}

    /** Returns the replay of a stored outcome, or throws {@link Refusal#NOT_ALLOWED}. */
    static Gate.Decision.Replay replay(Call call, Bytes stored) {
        Bytes decrypted = call.operation().cipher().decrypt(call.digest(), stored);
        Bytes outcome = CallerTag.removedFrom(decrypted);
        Requester requester = CallerTag.in(decrypted)
                .map(first -> admit(call, first, outcome))
                .orElse(Requester.UNKNOWN);
        return new Gate.Decision.Replay(outcome, requester);
    }

    private static Requester admit(Call call, CallerTag first, Bytes outcome) {
        Relation relation =
                first.equals(CallerTag.NOBODY) ? Relation.SAME : call.caller().relationTo(first);
        if (relation == Relation.SAME) {
            return Requester.FIRST_CALLER;
        }
        Operation operation = call.operation();
        if (relation == Relation.FELLOW_GUEST
                || operation.definition().isShared()
                || operation.outcomes().reader().showsNothing(outcome)) {
            return Requester.ANOTHER_CALLER;
        }
        call.caller()
                .withhold(() -> IdempotencyException.of(
                        Refusal.NOT_ALLOWED, operation.name(), operation.reportAnotherCaller(), null));
        return Requester.ANOTHER_CALLER;
    }
}
