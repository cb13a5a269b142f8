// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.archive.Ear;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.LeakReport;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The suite for a server on which applications come and go. {@code RedeployIT} has the longer test for leaks. */
abstract class RedeploySuite extends ServerSuite {
    private static final int TIMES = Soak.length(2, 20);

    private final DroppingServer server;

    RedeploySuite(DroppingServer server, Applications applications) {
        super(server, applications);
        this.server = server;
    }

    @Override
    public final DroppingServer server() {
        return server;
    }

    @Test
    @Order(8)
    @DisplayName("redeployed, nothing left")
    void redeploy() {
        Deployment again = Applications.scenarios("again", "scenarios-ee.jar");
        cycle(again);
        LeakReport before = LeakReport.of(server, redis());
        assertThat(before.loaders()).as("the applications that stay are seen").isPositive();
        for (int i = 0; i < TIMES; i++) {
            cycle(again);
        }

        assertThat(LeakReport.await(server, redis(), now -> now.isNoMoreThan(before)))
                .matches(now -> now.isNoMoreThan(before), "no more than " + before);
    }

    /** Both copies have the named bean {@code IdempotentForm}. */
    @Test
    @Order(9)
    @DisplayName("EAR with the library in two WARs")
    void twoCopiesInAnEar() {
        Deployment copies = Ear.withTwoCopies("copies");
        server.deploy(copies);
        Http http = new Http(server.address(copies));
        String key = fresh();

        assertSameResponse(http.keyed("orders", key, key), http.keyed("orders", key, key), 200);
        server.undeploy(copies);
    }

    private void cycle(Deployment deployment) {
        server.deploy(deployment);
        String key = fresh();
        assertThat(new Http(server.address(deployment))
                        .call("parameter/NORMAL/" + key + "?amount=1")
                        .statusCode())
                .isEqualTo(200);
        server.undeploy(deployment);
    }
}
