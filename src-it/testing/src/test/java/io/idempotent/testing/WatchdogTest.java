// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("deferred")
class WatchdogTest {
    private static final int PATIENCE_SECONDS = 120;

    /** How the watchdog knows what it has to end. */
    private enum Watched {
        BY_PROCESS,
        BY_DIRECTORY,
        NOT
    }

    /** A program that starts another one with a child of its own, tells of both, and waits to be killed. */
    static final class Parent {
        private Parent() {}

        public static void main(String... watched) throws Exception {
            Path file = Files.createFile(Path.of(watched[1]).resolve("file"));
            if (Watched.valueOf(watched[0]) == Watched.BY_DIRECTORY) {
                Watchdog.over(file.getParent());
            }
            // Not into the pipe: tail ends by itself when a pipe's reader has gone.
            Process started = new ProcessBuilder(
                            "sh", "-c", "tail -f \"$0\" > /dev/null & echo $!; wait", file.toString())
                    .start();
            if (Watched.valueOf(watched[0]) == Watched.BY_PROCESS) {
                Watchdog.over(started.toHandle());
            }
            byte[] child = line(started);
            System.out.write((started.pid() + " ").getBytes(StandardCharsets.US_ASCII));
            System.out.write(child);
            System.out.flush();
            started.waitFor();
        }
    }

    private static byte[] line(Process process) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = process.getInputStream().read();
                next > 0;
                next = process.getInputStream().read()) {
            line.append((char) next);
            if (next == '\n') {
                break;
            }
        }
        return line.toString().getBytes(StandardCharsets.US_ASCII);
    }

    @ParameterizedTest
    @EnumSource
    void whatAKilledProcessHadStarted_endsWithItIfItIsWatched(Watched watched, @TempDir Path directory)
            throws Exception {
        Process parent = new ProcessBuilder(
                        Jdk.own().program("java"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Parent.class.getName(),
                        watched.name(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String[] pids =
                new String(line(parent), StandardCharsets.US_ASCII).strip().split(" ", 2);
        ProcessHandle started = ProcessHandle.of(Long.parseLong(pids[0])).orElseThrow();
        ProcessHandle child = ProcessHandle.of(Long.parseLong(pids[1])).orElseThrow();

        parent.destroyForcibly().waitFor();

        if (watched == Watched.NOT) {
            assertThat(child.isAlive()).as("without the watchdog it lives on").isTrue();
            child.destroyForcibly();
            started.destroyForcibly();
        } else {
            started.onExit().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            child.onExit().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void watchdogItself_endsWithTheProcess() throws Exception {
        Process started = new ProcessBuilder("sleep", "600").start();
        long before = ProcessHandle.current().children().count();
        Watchdog.over(started.toHandle());
        assertThat(ProcessHandle.current().children().count()).isEqualTo(before + 1);
        started.destroyForcibly().waitFor();
        Eventually.holds(
                Duration.ofSeconds(PATIENCE_SECONDS),
                () -> ProcessHandle.current().children().count() <= before - 1);
    }
}
