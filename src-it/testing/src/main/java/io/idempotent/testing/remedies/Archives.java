// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.remedies;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles all programs at once, and packs any of them into a bean archive. */
final class Archives {
    private final Path folder;
    private final Path classes;

    Archives(Path folder, List<Program> programs) throws IOException {
        this.folder = folder;
        this.classes = Files.createDirectories(folder.resolve("classes"));
        Map<String, List<Program>> byOption = programs.stream()
                .collect(Collectors.groupingBy(
                        program -> program.directive("javac").orElse("-parameters")));
        for (Map.Entry<String, List<Program>> group : byOption.entrySet()) {
            compile(group.getKey(), group.getValue());
        }
    }

    private void compile(String option, List<Program> programs) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Program program : programs) {
            for (Map.Entry<String, String> source : program.sources().entrySet()) {
                Path file = folder.resolve("sources").resolve(source.getKey());
                Files.createDirectories(file.getParent());
                sources.add(Files.writeString(file, source.getValue()));
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        List<String> options =
                List.of(option, "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (!compiler.getTask(errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                throw new AssertionError("The programs do not compile:\n" + errors);
            }
        }
    }

    /** The loader of an archive, and its classes. */
    record Archive(URLClassLoader loader, List<Class<?>> types) {}

    Archive of(List<Program> programs) throws IOException, ClassNotFoundException {
        Path root = Files.createTempDirectory(folder, "archive");
        Files.writeString(
                Files.createDirectories(root.resolve("META-INF")).resolve("beans.xml"),
                "<beans bean-discovery-mode=\"annotated\" version=\"4.0\"/>");
        List<String> names = new ArrayList<>();
        for (Program program : programs) {
            try (Stream<Path> files = Files.walk(classes.resolve(program.name().replace('.', '/')))) {
                for (Path file : files.filter(Files::isRegularFile)
                        .map(classes::relativize)
                        .toList()) {
                    Files.createDirectories(root.resolve(file).getParent());
                    Files.copy(classes.resolve(file), root.resolve(file));
                    names.add(file.toString().replaceFirst("\\.class$", "").replaceAll("[/\\\\]", "."));
                }
            }
        }
        URLClassLoader loader = new URLClassLoader(
                new URL[] {root.toUri().toURL()}, Thread.currentThread().getContextClassLoader());
        List<Class<?>> types = new ArrayList<>();
        for (String name : names) {
            types.add(Class.forName(name, false, loader));
        }
        return new Archive(loader, types);
    }
}
