// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.module.Alive;
import io.idempotent.it.archive.module.Payments;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Payara looks for health checks only in a WAR that has a {@code @Path} class or an annotated check. */
@Tag("slow")
class PayaraReadinessIT {
    @Test
    void warWithoutResources_hasNoReadinessCheck() {
        assertThat(readinessOf(warWithoutResources())).contains("\"checks\":[]");
    }

    @Test
    void warWithoutResources_getsTheReadinessCheck_withALivenessBean() {
        assertThat(readinessOf(warWithoutResources().addClass(Alive.class)))
                .contains("\"name\":\"idempotent\"", "\"database\":\"up\"");
    }

    private static WebArchive warWithoutResources() {
        return TestArchives.war(Libraries.core(), "idempotent.datasource=jdbc/__default")
                .addClass(Payments.class)
                .addAsWebResource(new StringAsset("deployed"), "index.html");
    }

    private static String readinessOf(WebArchive war) {
        Deployment worker = Deployment.of("worker", war, "index.html");
        try (PayaraMicroServer server = new PayaraMicroServer("Payara readiness")) {
            server.start(Map.of(), List.of(worker));
            Eventually.holds(Duration.ofMinutes(1), () -> server.log().contains("started with 1 operation"));
            // The WAR can respond before Payara has completed its deployment.
            Eventually.holds(Duration.ofMinutes(1), () -> server.log().contains(" ready in "));
            return new Http(server.address(worker)).get("/health/ready");
        }
    }
}
