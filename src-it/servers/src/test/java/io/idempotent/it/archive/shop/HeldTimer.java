// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.ShutdownResource;

/** A job that runs into the shutdown. */
@Stateless
public class HeldTimer {
    @Inject
    ShutdownResource calls;

    @Resource
    TimerService timers;

    public void start(@Observes ShutdownResource.Start start) {
        timers.createSingleActionTimer(0, new TimerConfig(start.key(), false));
    }

    @Timeout
    @Idempotent(name = "held-job", key = "#{timer.info}", period = "PT1H")
    public void job(Timer timer) {
        calls.hold((String) timer.getInfo());
    }
}
