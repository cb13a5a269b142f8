// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class WildFlyIT extends RetryCases {
    @Override
    Server install() throws IOException, InterruptedException {
        return new WildFly();
    }

    private static final class WildFly extends Server {
        private final Path base = directory.resolve("standalone");

        WildFly() throws IOException, InterruptedException {
            super("wildfly");
            copy(home.resolve("standalone"), base);
            Path log = directory.resolve("setup.log");
            ProcessBuilder setup = java(log, module("org.jboss.as.cli", "--file=setup/wildfly.cli"));
            setup.environment().put("JBOSS_HOME", home.toString());
            assertThat(setup.start().waitFor())
                    .as("the setup, which logs to %s", log)
                    .isZero();
            Files.copy(DRIVER, base.resolve("deployments/postgresql.jar"));
            Files.copy(WAR, base.resolve("deployments/orders.war"));
        }

        @Override
        List<String> arguments() {
            return module(
                    "org.jboss.as.standalone",
                    "-Djboss.http.port=" + httpPort,
                    "-Djboss.https.port=" + freePort(),
                    "-Djboss.management.http.port=" + freePort());
        }

        private List<String> module(String... nameAndArguments) {
            var launcher = Stream.of(
                    "-Djboss.home.dir=" + home,
                    "-Djboss.server.base.dir=" + base,
                    "-jar",
                    home + "/jboss-modules.jar",
                    "-mp",
                    home + "/modules");
            return Stream.concat(launcher, Stream.of(nameAndArguments)).toList();
        }

        @Override
        String readyMessage() {
            return "services are lazy, passive or on-demand";
        }

        @Override
        String ejbUrl() {
            return "remote+http://127.0.0.1:" + httpPort;
        }
    }
}
