// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.util.Optional;

import io.idempotent.Durability;
import io.idempotent.internal.protocol.job.FragileTimers;
import io.idempotent.internal.protocol.job.Ticks;
import io.idempotent.internal.protocol.operation.Call;

/** Takes the call of a periodic job through the {@link Gate}, after {@link Ticks} has planned it. Thread-safe. */
final class JobGate {
    private final Gate gate;
    private final Ticks ticks;

    JobGate(Gate gate, Ticks ticks) {
        this.gate = gate;
        this.ticks = ticks;
    }

    /** Decides whether a job runs. Returns empty if the call misses its tick, and must return like a skipped call. */
    Optional<Gate.Decision> admit(Call call, CallDriver.Caller caller, long begin) {
        Call planned = ticks.plan(call);
        return ticks.unlessMissed(planned, () -> gate.decideAndReport(planned, begin, () -> decide(planned, caller)));
    }

    /** A call for a tick that a run has already served is a duplicate of that run. */
    private Gate.Decision decide(Call call, CallDriver.Caller caller) {
        Gate.Entry entry = entryOf(call, caller);
        Optional<Throwable> outage = entry == Gate.Entry.CALL ? FragileTimers.probe(call) : Optional.empty();
        if (outage.isPresent()) {
            throw CallRejections.unavailable(call, outage.get());
        }
        return ticks.finishedRun(call)
                .map(outcome -> gate.replay(call, outcome))
                .orElseGet(() -> gate.decide(call, entry, caller));
    }

    /**
     * Lets a job that an EJB timer calls reserve its key with a lease, instead of claiming it in the timer's transaction.
     * A transaction timeout or a DDL statement would end such a claim, and the next run could then overlap this run.
     */
    private static Gate.Entry entryOf(Call call, CallDriver.Caller caller) {
        return caller == CallDriver.Caller.WITHOUT_TRANSACTION
                        && call.definition().durability() != Durability.CLAIMED
                ? Gate.Entry.RESERVING_CALL
                : Gate.Entry.CALL;
    }
}
