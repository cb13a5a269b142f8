// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

class PayaraIT extends RetryCases {
    @Override
    Server install() throws IOException {
        return new Payara();
    }

    private static final class Payara extends Server {
        /** Payara can deadlock during a deployment if it has to add this default to its configuration. */
        private static final String JMS = "<jms-service type='EMBEDDED' default-jms-host='local'>"
                + "<jms-host name='local' host='127.0.0.1' port='${JMS_PROVIDER_PORT}' lazy-init='true'/></jms-service>";

        private final int iiopPort = freePort();
        private final Path commands = directory.resolve("commands.txt");
        private boolean isDeployed;

        Payara() throws IOException {
            super("payara");
            Path domain = directory.resolve("domain1");
            copy(home.resolve("glassfish/domains/domain1"), domain);
            Files.copy(DRIVER, domain.resolve("lib/postgresql.jar"));
            Path configuration = domain.resolve("config/domain.xml");
            Files.writeString(configuration, onLoopback(Files.readString(configuration)));
            Files.writeString(commands, Files.readString(Path.of("setup/payara.txt")) + "deploy \"" + WAR + "\"\n");
        }

        private String onLoopback(String configuration) {
            String local = configuration
                    .replace("<config name=\"server-config\">", "<config name='server-config'>" + JMS)
                    .replace("0.0.0.0", "127.0.0.1")
                    .replace("<network-listener port", "<network-listener address='127.0.0.1' port")
                    .replaceAll("<(hazelcast-config-specific-configuration|jmx-connector)", "$0 enabled='false'")
                    .replace("\"8080\"", "'" + httpPort + "'")
                    .replace("\"3700\"", "'" + iiopPort + "'");
            return Pattern.compile("\"(8181|4848|3820|3920|7676)\"")
                    .matcher(local)
                    .replaceAll(port -> "'" + freePort() + "'");
        }

        @Override
        void start(Database database) throws IOException {
            super.start(database);
            // The domain retains the pool and the application for its next start.
            Files.writeString(commands, "");
            isDeployed = true;
        }

        @Override
        List<String> arguments() {
            return List.of(
                    "-jar",
                    home + "/glassfish/lib/client/appserver-cli.jar",
                    "start-domain",
                    "--verbose",
                    "--domaindir=" + directory,
                    "--postbootcommandfile=" + commands,
                    "domain1");
        }

        @Override
        String readyMessage() {
            return isDeployed ? "Loading application orders done" : "Boot Command deploy ";
        }

        @Override
        String ejbUrl() {
            return "iiop://127.0.0.1:" + iiopPort;
        }
    }
}
