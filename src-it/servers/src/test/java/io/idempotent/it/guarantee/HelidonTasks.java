// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.idempotent.it.replay.ExactReplayIT;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.H2Server;
import io.idempotent.it.server.HelidonServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Release;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.JavaArchive;

import static org.assertj.core.api.Assertions.assertThat;

/** Adds JPA and the applications of {@link DuplicateMoments} and {@link TransactionEndsIT} to the Helidon program, as the manual says. */
final class HelidonTasks {
    private static final String JPA_LIBRARIES = "helidon/scenarios/target/jpa-libraries";

    private HelidonTasks() {}

    /** A test that starts the server with these settings, and stops it. */
    interface Trial {
        void run(ServerProcess server, String databaseUrl, Map<String, String> settings) throws Exception;
    }

    /** Runs the trial with a new database and a new Redis. */
    static void run(String name, Trial trial) throws Exception {
        Path[] jars = writeJars().toArray(Path[]::new);
        H2Server database = H2Server.start(name);
        try (RedisProcess redis = RedisProcess.started()) {
            Map<String, String> settings = Map.of(
                    "DATABASE_URL", database.url(),
                    "IDEMPOTENT_REDIS_ADDRESS", redis.address(),
                    "IDEMPOTENT_HTTP_REPEATABLE_PROVIDERS", ExactReplayIT.REPEATABLE_PROVIDERS);
            trial.run(new HelidonServer("Helidon MP " + name, jars), database.url(), settings);
        } finally {
            database.process().close();
        }
    }

    private static List<Path> writeJars() throws IOException {
        List<Path> jars = new ArrayList<>(BuildOutputs.files(JPA_LIBRARIES));
        jars.add(writeApplication());
        return jars;
    }

    private static Path writeApplication() throws IOException {
        String unit = """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="tasks" transaction-type="JTA">
                    <jta-data-source>enlisted</jta-data-source>
                    <class>io.idempotent.it.scenarios.tasks.Task</class>
                    <class>io.idempotent.it.scenarios.tasks.Note</class>
                    <class>io.idempotent.it.scenarios.tasks.Board</class>
                    <class>io.idempotent.it.scenarios.tasks.Card</class>
                    <class>io.idempotent.it.scenarios.tasks.ends.Cart</class>
                    <class>io.idempotent.it.scenarios.tasks.ends.CartItem</class>
                  </persistence-unit>
                </persistence>""";
        JavaArchive scenarios = TestArchives.read(BuildOutputs.program("scenarios/target/classes"));
        JavaArchive jar = ShrinkWrap.create(JavaArchive.class)
                .merge(scenarios, Filters.include(".*/tasks/(ends/)?[^/]*class|.*/beans.xml"))
                .merge(TestArchives.read(compileSnippet()))
                .addAsManifestResource(new StringAsset(unit), "persistence.xml");
        return TestArchives.write(jar, BuildOutputs.newDirectory("wars").resolve("tasks.jar"));
    }

    /** Helidon's classes are not on the class path of the tests. */
    private static Path compileSnippet() throws IOException {
        Path classes = BuildOutputs.newDirectory("compiled");
        Path source = Release.project().resolve("docs/snippets/HelidonJpaPool.java");
        String classPath = BuildOutputs.program(JPA_LIBRARIES) + "/*" + File.pathSeparator
                + BuildOutputs.program("helidon/scenarios/target/libraries") + "/*";
        String compiler = Jdk.own().program("javac");
        Process javac = new ProcessBuilder(
                        compiler, "-proc:none", "-cp", classPath, "-d", classes.toString(), source.toString())
                .redirectErrorStream(true)
                .start();
        String messages = new String(javac.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(javac.onExit().join().exitValue()).as(messages).isZero();
        return classes;
    }
}
