// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.jobs;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timer;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;

/** Goes off each second on each node, and runs on one: no bean stands between the timer and the guard. */
@Singleton
@Startup
public class GuardedTimer {
    @Inject
    Runs runs;

    @Inject
    IdempotencyContext context;

    /**
     * Notes the tick.
     *
     * @param timer tells when it goes off next, which is the same on every node
     */
    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    @Idempotent(name = "tick", key = "#{timer.nextTimeout}", whenInProgress = WhenInProgress.SKIP)
    public void collect(Timer timer) {
        // Not the timer's answer again: on a busy machine it can be the next tick's by now.
        runs.addTick(context.childKey("tick"));
    }
}
