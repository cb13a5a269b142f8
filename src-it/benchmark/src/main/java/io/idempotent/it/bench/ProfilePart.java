// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/** Where the time goes: what a flight recorder sees of first calls with 32 callers. */
final class ProfilePart implements Part {
    private static final int CALLERS = 32;
    private static final int SHOWN = 15;
    private static final List<String> WAITS = List.of(
            "epollWait",
            "EPoll.wait",
            "Unsafe.park",
            "waitForProcessExit",
            "Net.accept",
            "Net.poll",
            "WatchService.poll");

    @Override
    public void run(Setting setting) throws Exception {
        Duration slice = setting.length().slice(3, 1);
        Path file = setting.directory().resolve("profile.jfr");
        try (RedisUnderTest redis = RedisUnderTest.start(setting.directory());
                GuardedShop shop = GuardedShop.on(redis)) {
            AtomicLong keys = new AtomicLong();
            Load load = Load.of(CALLERS, slice.multipliedBy(3));
            CallersPart.warmUp(List.of(shop));
            // Before the recorder starts, which takes seconds of processor time itself.
            Cpu before = Cpu.now(redis);
            Load.Done done = load.run((caller, number) -> shop.call("counted-" + keys.incrementAndGet()));
            tell(setting.report(), before, Cpu.now(redis), done.calls());
            try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
                recording.start();
                load.run((caller, number) -> shop.call("profile-" + keys.incrementAndGet()));
                recording.stop();
                recording.dump(file);
            }
        }
        tell(setting.report(), "first calls", file);
    }

    /** Processor time so far, in microseconds. */
    private record Cpu(double client, double kernel, double netty, double redis) {
        private static final Path ITSELF = Path.of("/proc/self/stat");
        private static final int MICROS_A_TICK = 10_000;
        private static final int KERNEL_TICKS = 12;

        static Cpu now(RedisUnderTest redis) throws IOException {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            double netty = Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                    .filter(thread -> thread != null && thread.getThreadName().startsWith("redisson-netty"))
                    .mapToDouble(thread -> threads.getThreadCpuTime(thread.getThreadId()) / 1000.0)
                    .sum();
            return new Cpu(Measured.processMicros(), kernelMicros(), netty, redis.cpuMicros());
        }

        /** Only Linux tells; the fields begin behind the program's name, which may have blanks. */
        private static double kernelMicros() throws IOException {
            if (!Files.exists(ITSELF)) {
                return Double.NaN;
            }
            String told = Files.readString(ITSELF);
            String[] fields = told.substring(told.lastIndexOf(')') + 2).split(" ");
            return Double.parseDouble(fields[KERNEL_TICKS]) * MICROS_A_TICK;
        }
    }

    private static void tell(Report report, Cpu before, Cpu after, long calls) {
        Map<String, Double> parts = new LinkedHashMap<>();
        parts.put("client", after.client() - before.client());
        parts.put("of it in the kernel", after.kernel() - before.kernel());
        parts.put("of it Netty's threads", after.netty() - before.netty());
        parts.put("Redis", after.redis() - before.redis());
        parts.forEach((which, micros) -> report.add(Figure.told(
                2,
                "µs of processor time for a first call with " + CALLERS + " callers",
                which,
                micros / calls,
                "by the accounts of the processes")));
    }

    /** The tables of a recording. */
    static void tell(Report report, String what, Path file) throws Exception {
        Map<String, Integer> layers = new HashMap<>();
        Map<String, Integer> frames = new HashMap<>();
        Map<String, Integer> garbage = new HashMap<>();
        try (RecordingFile recording = new RecordingFile(file)) {
            while (recording.hasMoreEvents()) {
                RecordedEvent event = recording.readEvent();
                String kind = event.getEventType().getName();
                if (kind.equals("jdk.ObjectAllocationSample") && event.getStackTrace() != null) {
                    garbage.merge(layer(event.getStackTrace().getFrames()), 1, Integer::sum);
                }
                if ((kind.equals("jdk.ExecutionSample") || kind.equals("jdk.NativeMethodSample"))
                        && event.getStackTrace() != null
                        && !event.getStackTrace().getFrames().isEmpty()
                        && !waits(event.getStackTrace().getFrames().get(0))) {

                    List<RecordedFrame> stack = event.getStackTrace().getFrames();
                    layers.merge(layer(stack), 1, Integer::sum);
                    frames.merge(name(stack.get(0)), 1, Integer::sum);
                }
            }
        }
        report.table("Profile of " + what + ", by whose work it is", List.of("layer", "share"), shares(layers));
        report.table("Allocations of " + what + ", by whose they are", List.of("layer", "share"), shares(garbage));
        report.table("Profile of " + what + ", top frames", List.of("frame", "share"), shares(frames));
    }

    /** A thread that waits in the kernel is sampled there as if it worked. */
    private static boolean waits(RecordedFrame top) {
        String name = name(top);
        return WAITS.stream().anyMatch(name::contains);
    }

    /** The first frame that is not the JDK's says whose work it is. */
    private static String layer(List<RecordedFrame> stack) {
        if (stack.stream().anyMatch(frame -> name(frame).contains("org.h2.engine.SessionLocal.prepareLocal"))) {
            return "org.h2, parsing statements";
        }
        for (RecordedFrame frame : stack) {
            String type = frame.getMethod().getType().getName();
            if (type.startsWith("io.idempotent.sample.")) {
                return "the sample";
            }
            if (type.startsWith("io.idempotent.it.")) {
                return "the benchmark";
            }
            if (type.startsWith("io.idempotent.internal.")) {
                String rest = type.substring("io.idempotent.internal.".length());
                return "the library: " + rest.substring(0, Math.max(0, rest.indexOf('.')));
            }
            for (String owner : List.of(
                    "io.idempotent",
                    "org.redisson",
                    "io.netty",
                    "org.jboss.weld",
                    "org.eclipse",
                    "org.h2",
                    "org.glassfish")) {
                if (type.startsWith(owner + ".")) {
                    return owner;
                }
            }
        }
        return "other";
    }

    private static String name(RecordedFrame frame) {
        return "`" + frame.getMethod().getType().getName() + "."
                + frame.getMethod().getName() + "`";
    }

    private static List<List<String>> shares(Map<String, Integer> counts) {
        int all = counts.values().stream().mapToInt(Integer::intValue).sum();
        List<List<String>> rows = new ArrayList<>();
        counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(SHOWN)
                .forEach(entry -> rows.add(
                        List.of(entry.getKey(), Series.number(100.0 * entry.getValue() / Math.max(1, all)) + " %")));
        return rows;
    }
}
