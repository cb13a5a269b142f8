// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jobs;

import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Payara;
import io.idempotent.it.server.PayaraMicroServer;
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
                ServerUnderTest server = new PayaraMicroServer("Payara Micro 6 with timers", Payara.V6)) {
            server.start(
                    Map.of(
                            "IDEMPOTENT_REDIS_ADDRESS",
                            redis.address(),
                            "IDEMPOTENT_REDIS_TIMEOUT",
                            "PT5S",
                            "IDEMPOTENT_REDIS_MAX_DURABLE_TIMEOUT",
                            "PT5S"),
                    List.of(one, two));
            new TwoNodes(server, one, two).playTimers();
        }
    }
}
