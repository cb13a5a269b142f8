// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.nio.file.Path;

/** Starts the packaged service. */
public final class Service {
    private Service() {}

    /** Runs a broker and the service until Ctrl-C. The argument is the HTTP port. */
    public static void main(String[] arguments) throws Exception {

        Process service = command(new Broker(), Integer.parseInt(arguments[0]))
                .inheritIO()
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(service::destroyForcibly));
        System.exit(service.waitFor());
    }

    static ProcessBuilder command(Broker broker, int port) {
        return new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dkafka.bootstrap.servers=" + broker.address,
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=" + port,
                "-jar",
                "target/quarkus-app/quarkus-run.jar");
    }
}
