// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.Idempotent;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.spec.JavaArchive;

import static org.assertj.core.api.Assertions.assertThat;

/** Compiles small programs against the APIs of Jakarta EE 11, as WildFly Preview has them. */
public final class Ee11Compiler {
    private static final Pattern TYPE = Pattern.compile("public (?:class|interface) (\\w+)");

    /** The APIs, and what Hibernate's annotation processor needs. */
    private static final Pattern NEEDED = Pattern.compile(
            "(jakarta\\.|hibernate-(core|models)|antlr4|jandex|jaxb-(core|runtime)|byte-buddy|jboss-logging|classmate|istack).*\\.jar");

    private Ee11Compiler() {}

    /** Returns the class files. Each source is one type of the package {@code shop}. */
    public static JavaArchive compile(List<String> options, String... sources) {
        try {
            Path directory = BuildOutputs.newDirectory("compiled");
            List<String> arguments = new ArrayList<>(List.of(
                    Jdk.own().program("javac"),
                    "-J-XX:TieredStopAtLevel=1",
                    "-parameters",
                    "-d",
                    directory.toString(),
                    "-cp",
                    classPath()));
            arguments.addAll(options);
            for (String source : sources) {
                String name =
                        TYPE.matcher(source).results().findFirst().orElseThrow().group(1);
                arguments.add(Files.writeString(directory.resolve(name + ".java"), "package shop;\n" + source)
                        .toString());
            }
            // In this process, the processor would find the other Hibernate of the tests.
            Process javac =
                    new ProcessBuilder(arguments).redirectErrorStream(true).start();
            String messages = new String(javac.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(javac.onExit().join().exitValue()).as(messages).isZero();
            return TestArchives.read(directory).filter(path -> path.get().endsWith(".class"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String classPath() throws IOException {
        Path library = Jars.jarOf(Idempotent.class);
        try (Stream<Path> files =
                Files.walk(BuildOutputs.file("wildfly-preview-" + BuildOutputs.version("wildfly") + "/modules"))) {
            return Stream.concat(
                            Stream.of(library, BuildOutputs.file("hibernate-processor.jar")),
                            files.filter(
                                    file -> NEEDED.matcher(file.getFileName().toString())
                                            .matches()))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
