// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.Jars;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import io.idempotent.testkit.Retries;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import static org.assertj.core.api.Assertions.assertThat;

/** Demands that {@code @IdempotentTest} and a server give each program of the module {@code session-beans} the same verdict. */
@Tag("nightly")
class SessionBeanVerdictsIT {
    private static final String MODULE = "session-beans/target/";

    @Test
    void payara() throws Exception {
        assertEqualVerdicts(KeptServer.payara(), "eclipselink");
    }

    @Test
    void wildFly() throws Exception {
        assertEqualVerdicts(KeptServer.wildFly(), "hibernate");
    }

    private static void assertEqualVerdicts(ServerUnderTest server, String provider) throws Exception {
        Path folder = BuildOutputs.newDirectory("verdicts");
        Path ofKit = folder.resolve(provider + ".txt");
        Path log = folder.resolve("kit.log");
        Process kit = prepareKit(provider, ofKit).redirectOutput(log.toFile()).start();
        try {
            List<String> ofServer = judgeInside(server);

            assertThat(kit.waitFor(5, TimeUnit.MINUTES)).as("see %s", log).isTrue();
            assertThat(kit.exitValue()).as("see %s", log).isZero();
            assertThat(Files.readAllLines(ofKit)).containsExactlyElementsOf(ofServer);
            assertThat(ofServer)
                    .isNotEmpty()
                    .allMatch(line -> line.matches("(\\w+)-\\S+: \\1.*"), "has the verdict in its name");
        } finally {
            kit.destroyForcibly();
        }
    }

    /** The kit needs a process of its own, because it would start all beans on this test's class path. */
    private static ProcessBuilder prepareKit(String provider, Path verdicts) {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dverdicts=" + verdicts,
                        "-Didempotent-junit.jpa=" + provider,
                        "-cp",
                        BuildOutputs.program(MODULE + "session-beans.jar") + File.pathSeparator
                                + BuildOutputs.program(MODULE + "dependency") + "/*",
                        "io.idempotent.it.ejb.WithoutServer")
                .redirectErrorStream(true);
    }

    private static List<String> judgeInside(ServerUnderTest server) {
        try (server) {
            Deployment war = writeWar();
            server.start(Map.of(), List.of(war));
            Http http = new Http(server.address(war));
            return http.get("verdicts")
                    .lines()
                    .map(program -> http.get("verdicts/" + program))
                    .toList();
        }
    }

    private static Deployment writeWar() {
        Path classes = BuildOutputs.program(MODULE + "classes");
        WebArchive war = TestArchives.war(Libraries.core(), "idempotent.datasource=java:comp/DefaultDataSource")
                .addAsLibraries(
                        Jars.jarOf(Retries.class).toFile(),
                        Jars.jarOf(Executable.class).toFile())
                .addAsWebInfResource(classes.resolve("META-INF/ejb-jar.xml").toFile());
        TestArchives.addClasses(war, classes, "(?!.*(WithoutServer|ejb-jar)).*");
        return Deployment.of("verdicts", war, "api/verdicts");
    }
}
