// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jobs;

import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Timers of EJBs on Payara, apart from its suite, which counts what is in Redis. */
@Tag("slow")
class PayaraTimersIT {

    @Test
    void timersOnTwoNodes() {
        Deployment one = Applications.scenarios("payara-one", "scenarios-jobs.jar");
        Deployment two = Applications.scenarios("payara-two", "scenarios-jobs.jar");
        try (RedisProcess redis = RedisProcess.started();
                ServerUnderTest server = KeptServer.payara()) {
            server.start(
                    Map.of(
                            "idempotent.redis.address",
                            redis.address(),
                            "idempotent.redis.timeout",
                            "PT5S",
                            "idempotent.redis.max-durable-timeout",
                            "PT5S"),
                    List.of(one, two));
            new TwoNodes(server, one, two).playTimers();
        }
    }
}
