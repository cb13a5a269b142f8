// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Runs Jazzer on a {@link FuzzTarget} in a child process. The corpus, the log and failing inputs are in {@code target/fuzz}. */
public final class JazzerRun {
    /** Jazzer reads every class on its class path twice before it starts. No parser uses these large libraries. */
    private static final Pattern UNUSED_JARS = Pattern.compile(
            "(archunit|aws|byte-buddy|derby|grizzly|guava|h2|hibernate|hsqldb|kotlin"
                    + "|mysql|ojdbc|org\\.eclipse\\.persistence|reactor|rxjava|spring|stripe|undertow|vertx|weld).*\\.jar");

    private static volatile @Nullable FuzzTarget target;

    private JazzerRun() {}

    static void run(Class<?> type, List<byte[]> seeds, int seconds) throws IOException, InterruptedException {
        Path directory = Path.of("target", "fuzz", type.getSimpleName()).toAbsolutePath();
        Path corpus = Files.createDirectories(directory.resolve("corpus"));
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        Path log = directory.resolve("jazzer.log");
        Process jazzer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        // The second compiler pays off only in a long run.
                        "-XX:TieredStopAtLevel=" + (seconds < 30 ? 1 : 4),
                        "-cp",
                        classPath(),
                        "com.code_intelligence.jazzer.Jazzer",
                        // Its hooks of Unsafe crash in Netty, and the parsers do not use that class.
                        "--disabled_hooks=com.code_intelligence.jazzer.sanitizers.UnsafeSanitizer",
                        "--target_class=" + JazzerRun.class.getName(),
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

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !UNUSED_JARS.matcher(new File(entry).getName()).matches())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Called by Jazzer once.
     *
     * @param arguments the name of the target's class
     * @throws Exception if the target cannot be made
     */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        Constructor<? extends FuzzTarget> constructor =
                Class.forName(arguments[0]).asSubclass(FuzzTarget.class).getDeclaredConstructor();
        constructor.setAccessible(true);
        FuzzTarget made = constructor.newInstance();
        made.warmUp();
        target = made;
    }

    /**
     * Called by Jazzer for each input.
     *
     * @param input any bytes
     * @throws Exception if the parser has a bug
     */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Objects.requireNonNull(target).checkBounded(input);
    }
}
