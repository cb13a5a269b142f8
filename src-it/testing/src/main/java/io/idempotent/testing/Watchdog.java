// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Ends what this process started, however this process ends. A shell reads from a pipe that nothing is ever written to;
 * the pipe ends with this process, also after {@code kill -9}, when no shutdown hook runs.
 */
public final class Watchdog {
    /** Ctrl-C reaches the whole group: the shell must outlive this process. */
    private static final String AFTERWARDS = "trap '' INT TERM HUP; read -r _; ";

    /** Defines two searches for processes. A minimal Linux has no {@code pgrep}, and macOS has no {@code /proc}. */
    private static final String SEARCHES = """
            if command -v pgrep; then
              children() { pgrep -P "$1"; }
              naming() { pgrep -f -- "$1"; }
            else
              children() { grep -lsx "PPid:.$1" /proc/[0-9]*/status | cut -d/ -f3; }
              # The text comes through a pipe, or grep would find its own command line.
              naming() { printf %s "$1" | grep -lsFf - /proc/[0-9]*/cmdline | cut -d/ -f3; }
            fi
            """;

    private static final String KILL_TREE =
            SEARCHES + "tree() { for child in $(children \"$1\"); do tree \"$child\"; done; kill -9 \"$1\"; }; ";

    /** Again until none is left: one of them may be about to start another. */
    private static final String KILL_BY_DIRECTORY =
            SEARCHES + "while pids=$(naming \"$DIRECTORY\"); [ -n \"$pids\" ]; do kill -9 $pids; done";

    private Watchdog() {}

    /** Watches over a process, which must have been started by this one, and over its children. */
    @SuppressWarnings("FutureReturnValueIgnored") // ending the shell cannot fail
    public static void over(ProcessHandle process) {
        Process shell = started(new ProcessBuilder("sh", "-c", KILL_TREE + AFTERWARDS + "tree " + process.pid()));
        process.onExit().thenRun(shell::destroyForcibly);
    }

    /** Watches over all processes, also those yet to start, whose command line names a directory that is theirs alone. */
    static void over(Path directory) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", AFTERWARDS + KILL_BY_DIRECTORY);
        // Not in the command line of the shell itself, which would be found, too.
        shell.environment().put("DIRECTORY", directory.toString());
        started(shell);
    }

    private static Process started(ProcessBuilder shell) {
        try {
            return shell.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
