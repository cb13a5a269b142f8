// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.settings;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** A setting applies or deployment fails, with each server's own implementation of MicroProfile Config. */
@Tag("slow")
class SettingNamesIT {
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "IO_IDEMPOTENT_IT_SETTINGS_COUNTER_VARIABLE_IDEMPOTENT_WHEN_SUCCEEDED", "RUN_AGAIN",
            "MP_CONFIG_PROFILE", "live",
            "IDEMPOTENT_LEASE", "20s",
            "IDEMPOTENT_DEMO_PORT", "8080");

    private static final String RIGHT = """
            \uFEFFIdempotent.Store=memory
            idempotent.defaults=1.3
            idempotent.lease=${UNSET}
            idempotent.sql.retention=${UNSET:30d}
            idempotent.http.problemBase=${UNSET:}
            idempotent.http.operators-role=
            %other.idempotent.max-result=${UNSET}
            io.idempotent.it.settings.Counter.dotted.Idempotent.whenSucceeded=${AGAIN}
            AGAIN=RUN_AGAIN
            idempotent.redis.key-prefix=shop-${MP_CONFIG_PROFILE}-${AGAIN}-${UNSET:}:
            io.idempotent.it.settings.Counter/profiled/Idempotent/whenSucceeded=REPLAY
            %live.io.idempotent.it.settings.Counter/profiled/idempotent/when-succeeded=RUN_AGAIN
            io.idempotent.it.settings.Counter/variable/Idempotent/whenSucceeded=REPLAY
            """;

    private static final String WRONG =
            """
            idempotent.store=memory
            idempotent.defaults=1.2
            idempotent.laese=1m
            Counter/dotted/Idempotent/retention=90d
            idempotent.sql.retention=${UNSET}
            idempotent.redis.key-prefix=shop-${UNSET}:
            idempotent.sql.table-prefix=${IDEMPOTENT_SQL_TABLE_PREFIX}
            idempotent.records.storeKeys=false
            idempotent.records.store-keys=true
            """ + new String("idempotent.http.operators-role=admin\r\n".getBytes(UTF_16LE), UTF_8);

    private static final List<String> ERRORS = List.of(
            "IDEMPOTENT-882 idempotent.defaults:",
            "IDEMPOTENT-369 idempotent.laese:",
            "IDEMPOTENT-180 Counter:",
            "IDEMPOTENT-692 idempotent.sql.retention:",
            "IDEMPOTENT-692 idempotent.redis.key-prefix:",
            "IDEMPOTENT-692 idempotent.sql.table-prefix:",
            "IDEMPOTENT-883 idempotent.records.store-keys:",
            "IDEMPOTENT-201 setting idempotent.http.operators-role:");

    @Test
    void payara() {
        try (ServerProcess server = new PayaraMicroServer("Payara setting names")) {
            startAndTestWars(server);
        }
    }

    /** Payara Micro deploys no EAR, so only this test has one. */
    @Test
    void wildFly() {
        Deployment ear = Deployment.of("misspelled", ear("idempotent.store=memory\nidempotent.shema=none"), "");
        try (ServerProcess server = new WildFlyServer("WildFly setting names", "wildfly")) {
            startAndTestWars(server, ear.refused());

            assertFailsWith(server, "IDEMPOTENT-369 idempotent.shema:");
        }
    }

    private static void startAndTestWars(ServerProcess server, Deployment... others) {
        Deployment right = Deployment.of("right", war(RIGHT), "api/runs");
        Deployment wrong = Deployment.of("wrong", war(WRONG), "").refused();
        server.start(
                ENVIRONMENT,
                Stream.concat(Stream.of(right, wrong), Stream.of(others)).toList());

        assertThat(new Http(server.address(right)).get("runs")).isEqualTo("dotted=true profiled=true variable=true");
        assertThat(server.log()).contains("IDEMPOTENT-369 IDEMPOTENT_DEMO_PORT:");
        ERRORS.forEach(error -> assertFailsWith(server, error));
    }

    /** An error follows the exception's first line, with only other errors between them. A warning does not. */
    private static void assertFailsWith(ServerProcess server, String error) {
        String pattern = "(?s).*Idempotent cannot start:\\s+(IDEMPOTENT-[^\\n]*\\s+)*\\Q" + error + "\\E.*";
        assertThat(Eventually.becomesTrue(
                        Duration.ofMinutes(2), () -> server.log().matches(pattern)))
                .as("deployment fails with " + error)
                .isTrue();
    }

    private static WebArchive war(String settings) {
        return Libraries.own()
                .addTo(ShrinkWrap.create(WebArchive.class))
                .addClasses(Counter.class, Runs.class)
                .addAsResource(new ByteArrayAsset(settings.getBytes(UTF_8)), TestArchives.SETTINGS);
    }

    private static EnterpriseArchive ear(String settings) {
        return Libraries.core()
                .addTo(ShrinkWrap.create(EnterpriseArchive.class), "lib")
                .addAsLibrary(ShrinkWrap.create(JavaArchive.class, "settings.jar")
                        .addAsResource(new ByteArrayAsset(settings.getBytes(UTF_8)), TestArchives.SETTINGS))
                .addAsModule(ShrinkWrap.create(WebArchive.class, "desk.war").addClasses(Counter.class, Runs.class));
    }
}
