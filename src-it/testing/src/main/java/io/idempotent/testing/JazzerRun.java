// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.File;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Runs Jazzer on a {@link FuzzTarget} in a child process. The corpus, the log and failing inputs are in {@code target/fuzz}. */
final class JazzerRun {
    private static final String JAZZER = "com.code_intelligence.jazzer.Jazzer";
    private static final String JAZZER_API = "com.code_intelligence.jazzer.api.Jazzer";

    private JazzerRun() {}

    static void run(Class<?> type, List<byte[]> seeds, int seconds) throws Exception {
        Path directory = Path.of("target", "fuzz", type.getSimpleName()).toAbsolutePath();
        Path corpus = Files.createDirectories(directory.resolve("corpus"));
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        Path log = directory.resolve("jazzer.log");
        Process jazzer = new ProcessBuilder(
                        Jdk.own().program("java"),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        // The second compiler pays off only in a long run.
                        "-XX:TieredStopAtLevel=" + (seconds < 30 ? 1 : 4),
                        "-D" + JazzerEntry.CLASS_PATH + "=" + System.getProperty("java.class.path"),
                        "-cp",
                        classPath(directory.resolve("classes")),
                        JAZZER,
                        // Its hooks of Unsafe crash in Netty, and the parsers do not use that class.
                        "--disabled_hooks=com.code_intelligence.jazzer.sanitizers.UnsafeSanitizer",
                        "--target_class=" + JazzerEntry.class.getName(),
                        "--target_args=" + type.getName(),
                        "--instrumentation_includes=io.idempotent.**",
                        "--custom_hook_includes=io.idempotent.**",
                        "--reproducer_path=" + directory,
                        "-artifact_prefix=" + directory + "/",
                        "-max_total_time=" + seconds,
                        "-max_len=" + Mutations.MAX_LENGTH,
                        "-timeout=20",
                        "-seed=" + Long.getLong("fuzz.seed", 1),
                        corpus.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (jazzer.waitFor() != 0) {
                List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
                throw new AssertionError("Jazzer failed, see " + log + "\n"
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size())));
            }
        } finally {
            jazzer.destroyForcibly();
        }
    }

    /** Returns Jazzer's own class path: its two jars, and a copy of {@link JazzerEntry} in the directory. */
    private static String classPath(Path directory) throws Exception {
        String entry = JazzerEntry.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(directory.resolve(entry).getParent());
        try (InputStream content = JazzerEntry.class.getResourceAsStream("/" + entry)) {
            Files.copy(content, directory.resolve(entry), StandardCopyOption.REPLACE_EXISTING);
        }
        return String.join(
                File.pathSeparator, directory.toString(), classPathEntry(JAZZER), classPathEntry(JAZZER_API));
    }

    private static String classPathEntry(String className) throws ClassNotFoundException {
        Class<?> type = Class.forName(className, false, JazzerRun.class.getClassLoader());
        return Jars.jarOf(type).toString();
    }
}
