// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures what the library costs and writes a report. Ends with 0 when it ran, whatever it found: numbers of a machine
 * that others use as well are no reason for a build to fail.
 */
public final class Bench {
    private Bench() {}

    public static void main(String[] arguments) throws Exception {
        endWithParent();
        boolean complete = run(Path.of(System.getProperty("bench.report", "target/bench")), parts());
        System.exit(complete ? 0 : 1);
    }

    private static Map<String, Part> parts() {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("async-commit", new AsyncCommitPart());
        parts.put("scale", new ScalePart());
        parts.put("inbox", new InboxPart());
        parts.put("redis", new RedisPart());
        parts.put("front", new FrontPart());
        parts.put("locks", new LocksPart());
        parts.put("uncontended-locks", new UncontendedLocksPart());
        parts.put("outbox", new OutboxPart());
        parts.put("search", new SearchPart());
        parts.put("cors", new CorsPart());
        parts.put("features", new FeaturesPart());
        parts.put("costs", new CostsPart(/* includesHttp= */ true));
        parts.put("java-costs", new CostsPart(/* includesHttp= */ false));
        parts.put("memory", new MemoryPart());
        parts.put("endpoint", new EndpointPart());
        parts.put("server", new ServerPart());
        parts.put("startup", new StartupPart());
        return parts;
    }

    /** Whether all parts ran. */
    private static boolean run(Path directory, Map<String, Part> parts) throws Exception {
        Length length = Length.given();
        Report report = new Report();
        Path files = Files.createDirectories(directory.toAbsolutePath().resolve("files"));
        writeJvmOptions(directory.resolve("jvm.options"));
        Setting setting = new Setting(length, report, files);
        List<String> only = Selection.parts(List.copyOf(parts.keySet()));
        boolean complete = true;
        for (Map.Entry<String, Part> part : parts.entrySet()) {
            if (only.contains(part.getKey())) {
                boolean hasFinished = run(part.getKey(), part.getValue(), setting);
                report.endPart(part.getKey(), hasFinished);
                complete &= hasFinished;
            }
        }
        report.write(directory, about(length));
        String docs = System.getProperty("bench.docs", "");
        if (!docs.isEmpty()) {
            report.publish(Path.of(docs), about(length));
        }
        System.out.println("The report is in " + directory.toAbsolutePath().resolve("report.md"));
        return complete;
    }

    private static boolean run(String name, Part part, Setting setting) {
        long begin = System.nanoTime();
        System.out.println(name + " ...");
        try {
            part.run(setting);
            System.out.printf("%s took %.0f s%n", name, (System.nanoTime() - begin) / 1e9);
            return true;
        } catch (Exception failure) {
            System.out.println(name + " failed");
            failure.printStackTrace();
            setting.report().text("The part '" + name + "' did not finish: " + failure);
            return false;
        }
    }

    /** Writes an argument file, with which {@code java} repeats this run without Maven. */
    private static void writeJvmOptions(Path file) throws IOException {
        List<String> options =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        options.addAll(List.of("-classpath", System.getProperty("java.class.path")));
        Files.write(file, options.stream().map(option -> '"' + option + '"').toList());
    }

    private static String about(Length length) {
        return "Measured on "
                + Runtime.getRuntime().availableProcessors() + " processors, JDK " + Runtime.version()
                + ", with `bench.seconds="
                + length.seconds() + (length.isFull() ? "`." : "`: too short to tell anything.");
    }

    /** Whoever ends Maven alone, and not this program too, would leave servers behind. */
    private static void endWithParent() {
        ProcessHandle.current().parent().ifPresent(parent -> {
            Thread watch = new Thread(() -> endAfter(parent), "watch over the parent");
            watch.setDaemon(true);
            watch.start();
        });
    }

    private static void endAfter(ProcessHandle parent) {
        parent.onExit().join();
        System.exit(1);
    }
}
