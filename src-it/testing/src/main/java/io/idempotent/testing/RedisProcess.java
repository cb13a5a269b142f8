// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import redis.embedded.RedisExecProvider;

/** A real Redis in a process of its own, on a free port of the loopback address; it keeps nothing on disk. */
public final class RedisProcess implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 60_000;

    private final int port;
    private final List<String> arguments;
    private final String executable;
    private volatile Process process;

    private RedisProcess(int port, List<String> arguments) {
        this(Executable.PATH, port, arguments);
    }

    private RedisProcess(String executable, int port, List<String> arguments) {
        this.executable = executable;
        this.port = port;
        this.arguments = List.copyOf(arguments);
    }

    /** A Redis that answers. */
    public static RedisProcess started() {
        return startedWith();
    }

    /** A Redis with more arguments that answers. */
    public static RedisProcess startedWith(String... arguments) {
        List<String> all = new ArrayList<>(List.of("--save", ""));
        all.addAll(List.of(arguments));
        return started(new RedisProcess(freePort(), all));
    }

    /** Starts another build of Redis than the tests use. */
    public static RedisProcess startedFrom(Path executable) {
        return started(new RedisProcess(executable.toString(), freePort(), List.of("--save", "")));
    }

    /** A replica of another Redis. */
    public static RedisProcess replicaOf(RedisProcess primary) {
        return startedWith("--replicaof", "127.0.0.1 " + primary.port(), "--repl-diskless-sync-delay", "0");
    }

    /** A node of a cluster that has yet to meet the others. */
    public static RedisProcess clusterNode() {
        return startedWith(
                "--cluster-enabled",
                "yes",
                "--cluster-config-file",
                file("nodes", "").toString());
    }

    /** A sentinel that alone watches over a Redis under the name {@code primary}. */
    public static RedisProcess sentinelOf(RedisProcess primary) {
        Path file = file(
                "sentinel",
                "sentinel monitor primary 127.0.0.1 " + primary.port() + " 1\n"
                        + "sentinel down-after-milliseconds primary 500\n"
                        + "sentinel failover-timeout primary 3000\n");
        return started(new RedisProcess(freePort(), List.of(file.toString(), "--sentinel")));
    }

    private static Path file(String name, String content) {
        try {
            Path directory = Files.createTempDirectory("idempotent-redis");
            directory.toFile().deleteOnExit();
            Path file = Files.writeString(directory.resolve(name + ".conf"), content);
            if (content.isEmpty()) {
                Files.delete(file);
            }
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static RedisProcess started(RedisProcess redis) {
        redis.start();
        return redis;
    }

    /** A Redis that is not there yet, but whose port is known. */
    public static RedisProcess notStarted() {
        return new RedisProcess(freePort(), List.of("--save", ""));
    }

    /** With the port of a cluster's own traffic, which lies 10000 above. */
    private static int freePort() {
        return IntStream.generate(Loopback::freePort)
                .filter(port -> Loopback.isFree(port + 10_000))
                .findFirst()
                .orElseThrow();
    }

    public int port() {
        return port;
    }

    public String address() {
        return "redis://127.0.0.1:" + port;
    }

    /** Starts it, empty, and waits until it answers. */
    public void start() {
        try {
            List<String> line = new ArrayList<>(List.of(executable));
            line.addAll(arguments);
            line.addAll(List.of("--port", "" + port, "--bind", "127.0.0.1"));
            process = new ProcessBuilder(line)
                    .directory(new File(executable).getParentFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        Watchdog.over(process.toHandle());
        Eventually.holds(Duration.ofMillis(PATIENCE_MILLIS), () -> !isAlive() || answers());
        if (!isAlive()) {
            throw new IllegalStateException(
                    executable + " has ended with status " + process.exitValue() + ". Run it to see why.");
        }
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Ends it as a crash would; its port refuses connections when this returns. */
    public void kill() {
        process.destroyForcibly();
        try {
            if (!process.waitFor(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("Redis does not die");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops it where it is: connections stay open, and nothing is answered until it is thawed. */
    public void freeze() {
        Signal.STOP.sendTo(process.pid());
    }

    /** Lets it go on. What was sent meanwhile is answered now. */
    public void thaw() {
        Signal.CONT.sendTo(process.pid());
    }

    /** Kills it and starts it again, empty, on the same port. */
    public void restart() {
        kill();
        start();
    }

    /** Runs a command by a connection of its own and gives its answer as text, one element a part, none for a null. */
    public List<String> command(String... words) {
        return Resp.send(port, words);
    }

    /** How often Redis was asked to run a script. */
    public long scriptCalls() {
        return calls("evalsha") + calls("eval");
    }

    /** Repeats a step until it needs no script. A reservation needs none once the connection that callers share is open. */
    public void repeatUntilScriptless(Duration bound, Runnable step) {
        Eventually.holds(bound, () -> {
            long before = scriptCalls();
            step.run();
            return scriptCalls() == before;
        });
    }

    /** The keys that match, without those that the library's probe writes for a millisecond at any time. */
    public List<String> keys(String pattern) {
        return command("KEYS", pattern).stream()
                .filter(key -> !key.contains("probe:"))
                .toList();
    }

    /** How often Redis has run a command, also for scripts. */
    public long calls(String command) {
        String stats = String.join("", command("INFO", "commandstats"));
        return stats.lines()
                .filter(line -> line.startsWith("cmdstat_" + command + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll(".*:calls=(\\d+),.*", "$1")))
                .sum();
    }

    /** How many keys would stay for ever. */
    public long keysWithoutAnEnd() {
        String count = "local n = 0 for _, key in ipairs(redis.call('KEYS', '*')) do"
                + " if redis.call('PTTL', key) == -1 then n = n + 1 end end return n";
        return Long.parseLong(command("EVAL", count, "0").get(0));
    }

    private boolean answers() {
        try {
            return command("PING").equals(List.of("PONG"));
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        if (process != null) {
            kill();
        }
    }

    /** Unpacked once a run. */
    private static final class Executable {
        static final String PATH = unpacked();

        private static String unpacked() {
            try {
                return RedisExecProvider.defaultProvider().get().getAbsolutePath();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
