// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

/** A copy of this project, in which a test runs the commands of the manual. */
final class Project {
    private static final Map<String, Project> BY_ENDPOINT = new HashMap<>();

    private final Path folder;

    record Build(int exitCode, String output) {
        void assertFailure(String... parts) {
            assertThat(output).contains("BUILD FAILURE").contains(parts);
            assertThat(exitCode).isNotZero();
        }
    }

    static Project safe() throws IOException, InterruptedException {
        return buildOnce("api/documents");
    }

    static Project unsafe() throws IOException, InterruptedException {
        return buildOnce("api/documents/unsafe");
    }

    private static Project buildOnce(String endpoint) throws IOException, InterruptedException {
        if (!BY_ENDPOINT.containsKey(endpoint)) {
            BY_ENDPOINT.put(endpoint, new Project(endpoint));
        }
        return BY_ENDPOINT.get(endpoint);
    }

    /** Builds the WARs, with a servlet that tests the endpoint at this path. */
    private Project(String endpoint) throws IOException, InterruptedException {
        folder = Files.createTempDirectory(Path.of("target"), "project-").toAbsolutePath();
        Files.copy(Path.of("pom.xml"), folder.resolve("pom.xml"));
        // Without this folder, Maven would use the options of an enclosing project, which can hide a plugin's output.
        Files.createDirectory(folder.resolve(".mvn"));
        copy(Path.of("src"), folder.resolve("src"));
        Path servlet = folder.resolve("src/retry-safety/documents/RetrySafetyServlet.java");
        Files.writeString(servlet, Files.readString(servlet).replace("api/documents", endpoint));

        Build build = runMaven("package", "-DskipTests");
        assertThat(build.exitCode()).as(build.output()).isZero();
    }

    Path productionWar() {
        return folder.resolve("target/documents.war");
    }

    Path warWithKit() {
        return folder.resolve("target/retry-safety/documents.war");
    }

    Build askForVerdict(String applicationUrl) throws IOException, InterruptedException {
        return runMaven("antrun:run@verdict", "-Dapplication.url=" + applicationUrl);
    }

    private Build runMaven(String goal, String option) throws IOException, InterruptedException {
        Path log = Files.createTempFile(folder, "maven-", ".log");
        String maven = Path.of(System.getProperty("maven.home"), "bin", "mvn").toString();
        String repository = "-Dmaven.repo.local=" + System.getProperty("maven.repo.local");
        Process process = new ProcessBuilder(List.of(maven, "-B", repository, "-Pretry-safety", goal, option))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return new Build(process.waitFor(), Files.readString(log, ISO_8859_1));
    }

    static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
