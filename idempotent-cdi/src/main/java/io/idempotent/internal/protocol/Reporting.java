// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.function.Supplier;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.internal.protocol.Gate.Decision;
import io.idempotent.internal.protocol.operation.Call;

/** Fires the event of a rejection or a takeover, and lets a shutdown wait for a call that runs. */
public record Reporting(RunningCalls running, EventPublisher events, Supplier<CallListener> listener) {
    public Admission around(Admission next) {
        return request -> admit(request, next);
    }

    private Decision admit(KeyRequest request, Admission next) {
        Call call = request.call();
        running.requests().markCurrent(call.operation().name());
        listener.get().onArrival(call);
        Decision decision;
        try {
            decision = next.admit(request);
        } catch (IdempotencyException rejection) {
            listener.get().onRejection(call, rejection);
            events.rejected(call, rejection, request.begin());
            throw rejection;
        }
        if (decision instanceof Decision.Run run) {
            running.add(run.attempt());
            if (run.tookOver()) {
                events.publish(call, Outcome.TAKEN_OVER, request.begin());
            }
        }
        return decision;
    }
}
