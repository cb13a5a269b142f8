// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.HelidonServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.DefaultsLevel;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs the parts of {@link ServerSuite} that end differently with the defaults of 1.0. */
@Tag("slow")
class OldestLevelIT {
    static Stream<Arguments> servers() {
        Deployment war = Applications.scenarios("scenarios", "scenarios-ee.jar");
        Deployment program = Applications.program().scenarios();
        List<String> withEjb = List.of("parameter", "enterprise");
        return Stream.of(
                Arguments.of(
                        new PayaraMicroServer("Payara Micro 6 oldest", "payara-micro", Jdk.from(17)), war, withEjb),
                Arguments.of(
                        new PayaraMicroServer("Payara Micro 7 oldest", "payara-micro-7", Jdk.from(21)), war, withEjb),
                Arguments.of(new WildFlyServer("WildFly oldest", "wildfly", Jdk.from(17)), war, withEjb),
                Arguments.of(new OpenLibertyServer("Open Liberty oldest", Jdk.from(17)), war, withEjb),
                Arguments.of(new GlassFishServer("GlassFish oldest", Jdk.from(17)), war, withEjb),
                Arguments.of(new QuarkusServer("Quarkus oldest", Jdk.from(17)), program, List.of("parameter")),
                Arguments.of(new HelidonServer("Helidon MP oldest", Jdk.from(21)), program, List.of("parameter")));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("servers")
    void unsentResponseIsRebuilt_andCheckedExceptionCommits(
            ServerUnderTest server, Deployment application, List<String> beans) {
        assumeTrue(server.missing().isEmpty(), server.missing());
        try (RedisProcess redis = RedisProcess.started();
                server) {
            server.start(
                    Map.of(
                            "IDEMPOTENT_DEFAULTS",
                            "1.0",
                            "IDEMPOTENT_REDIS_ADDRESS",
                            redis.address(),
                            "IDEMPOTENT_REDIS_TIMEOUT",
                            "PT5S"),
                    List.of(application));
            Http http = new Http(server.address(application));

            ResponseComparison.assertStandardShapes(http, "1.0");
            for (String bean : beans) {
                String key = ServerSuite.fresh();
                String path = bean + "/CHECKED_FIRST/" + key + "?amount=1";
                assertThat(http.call(path).statusCode()).isGreaterThanOrEqualTo(500);
                ServerSuite.assertProblem(http.call(path), 409, "failed");
                assertThat(http.effects(key)).isOne();
            }
            assertThat(server.log()).contains("idempotent.defaults=" + DefaultsLevel.NEWEST + " is recommended");
        }
    }
}
