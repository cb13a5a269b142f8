// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Clock;
import java.util.Optional;

import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.value.outcome.CallerTag;
import io.idempotent.internal.value.outcome.OutcomeWithResponse;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;

/** Recognizes the outcome of a first call that has committed, but whose HTTP response has yet to be stored. */
public final class PendingResponse {
    private static final Clock CLOCK = Clock.systemUTC();

    private PendingResponse() {}

    /** Returns the parsed outcome if its response is still to come, and otherwise empty. */
    public static Optional<OutcomeWithResponse> find(Call call, Bytes outcome) {
        return read(call, outcome)
                .filter(parsed ->
                        parsed.isAwaited(CLOCK.instant(), call.definition().lease()));
    }

    /** Returns the parsed outcome if it still has no response, although its timestamp has expired. */
    public static Optional<OutcomeWithResponse> findOverdue(Call call, Bytes outcome) {
        return read(call, outcome)
                .filter(parsed ->
                        parsed.isOverdue(CLOCK.instant(), call.definition().lease()));
    }

    /** A call from Java code needs the response only if the record has nothing else to replay. */
    private static Optional<OutcomeWithResponse> read(Call call, Bytes outcome) {
        Operation operation = call.operation();
        if (!OutcomeWithResponse.isStoredIn(outcome)) {
            return Optional.empty();
        }
        Optional<Bytes> decrypted = operation.cipher().tryDecrypt(call.digest(), outcome);
        return decrypted
                .map(CallerTag::removedFrom)
                .flatMap(OutcomeWithResponse::read)
                .filter(parsed -> operation.outcomes().http().isPresent() || parsed.isWithheld());
    }

    /** Turns a success into "in progress" while its response is still to come. */
    public static Acquisition holdBack(Call call, Acquisition reply) {
        return reply instanceof Acquisition.Succeeded done
                        && find(call, done.outcome()).isPresent()
                ? new Acquisition.InProgress(OutcomeWithResponse.RESPONSE_TIMEOUT)
                : reply;
    }
}
