// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.RedisProcess;

/**
 * What of the library is alive in a server.
 *
 * @param loaders class loaders that have loaded it
 * @param threads of it and of Redisson
 * @param clients that Redis has, besides the one that asks
 */
public record LeakReport(long loaders, long threads, long clients) {
    /** Longer than the longest timer of which a scheduler may keep a cancelled task. */
    private static final Duration CLEANING_LIMIT = Duration.ofSeconds(150);

    private static final String LIBRARY = "io.idempotent.internal.cdi.IdempotencyRuntime";
    private static final Pattern CLIENT = Pattern.compile("^id=", Pattern.MULTILINE);
    private static final Pattern THREAD = Pattern.compile("^\"[^\"]*(redisson|idempotent)", Pattern.MULTILINE);

    public static LeakReport of(ServerProcess server, RedisProcess redis) {
        return new LeakReport(
                countLoaders(server, LIBRARY),
                count(THREAD, Jdk.own().jcmd(findPid(server), "Thread.print")),
                count(CLIENT, redis.command("CLIENT", "LIST").get(0)) - 1);
    }

    /** Returns the first report that meets the condition, or the last one if the server does not clean up in time. */
    public static LeakReport await(ServerProcess server, RedisProcess redis, Predicate<LeakReport> condition) {
        Instant deadline = Instant.now().plus(CLEANING_LIMIT);
        LeakReport report = of(server, redis);
        while (!condition.test(report) && Instant.now().isBefore(deadline)) {
            // Each look costs the server a full collection.
            Eventually.pause(Duration.ofSeconds(5));
            report = of(server, redis);
        }
        return report;
    }

    /** Collects the server's garbage, and counts the class loaders that still have a copy of the class. */
    public static long countLoaders(ServerProcess server, String className) {
        long pid = findPid(server);
        Jdk.own().jcmd(pid, "GC.run");
        return count(
                Pattern.compile(Pattern.quote(className + "/0x")), Jdk.own().jcmd(pid, "VM.class_hierarchy"));
    }

    /** GlassFish has two JVMs, of which the first only starts the second. */
    private static long findPid(ServerProcess server) {
        List<ProcessHandle> virtualMachines = server.processes().stream()
                .filter(process -> isJava(process) && process.descendants().noneMatch(LeakReport::isJava))
                .toList();
        if (virtualMachines.size() != 1) {
            throw new IllegalStateException("Which of them is the server? " + virtualMachines);
        }
        return virtualMachines.get(0).pid();
    }

    private static boolean isJava(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/java");
    }

    public boolean isNoMoreThan(LeakReport other) {
        return loaders <= other.loaders && threads <= other.threads && clients <= other.clients;
    }

    private static long count(Pattern pattern, String text) {
        return pattern.matcher(text).results().count();
    }
}
