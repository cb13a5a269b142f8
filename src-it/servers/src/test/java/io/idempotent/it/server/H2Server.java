// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.time.Duration;

import io.idempotent.it.ChildProcess;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Loopback;

import static org.assertj.core.api.Assertions.assertThat;

/** An empty database that nodes share. A process of its own, since only a system property keeps H2 on loopback. */
public record H2Server(ChildProcess process, String url) {

    public static H2Server start(String name) {
        int port = Loopback.freePort();
        ProcessBuilder program = new ProcessBuilder(
                Jdk.own().program("java"),
                "-XX:TieredStopAtLevel=1",
                "-Dh2.bindAddress=" + Loopback.HOST,
                "-cp",
                // With the library, whose scripts the migration runs.
                System.getProperty("java.class.path"),
                "org.h2.tools.Server",
                "-tcp",
                "-tcpPort",
                String.valueOf(port),
                "-ifNotExists");
        ChildProcess process = ChildProcess.start(program, BuildOutputs.directory(name + "-h2.log"));
        Eventually.becomesTrue(
                Duration.ofMinutes(3),
                () -> !process.isAlive() || !process.lastLines(1).isEmpty());
        assertThat(process.lastLines(20)).contains("TCP server running");
        return new H2Server(
                process, "jdbc:h2:tcp://" + Loopback.HOST + ":" + port + "/mem:" + name + ";DB_CLOSE_DELAY=-1");
    }
}
