// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

/** Runs the task of a {@link TaskResource} in a timer that its request creates. */
@Singleton
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class TaskTimers {
    @Resource
    TimerService service;

    @Inject
    TaskResource.Worker worker;

    public void start(String key) {
        service.createSingleActionTimer(1, new TimerConfig(key, false));
    }

    @Timeout
    void run(Timer timer) {
        worker.invoice((String) timer.getInfo());
    }
}
