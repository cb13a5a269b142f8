// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The POSIX signals with which tests pause and resume the processes that they have started. */
public enum Signal {
    /** Pauses a process. Its connections stay open, but it does not respond. */
    STOP,
    /** Resumes a paused process. */
    CONT;

    /** Sends this signal to all the processes with one command, and fails if one of them does not get it. */
    public void sendTo(long... pids) {
        String targets = LongStream.of(pids).mapToObj(Long::toString).collect(Collectors.joining(" "));
        String command = "kill -" + name() + " " + targets;
        try {
            // A minimal Linux has "kill" only as a command of the shell.
            Process kill = new ProcessBuilder("sh", "-c", command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (!kill.waitFor(1, TimeUnit.MINUTES) || kill.exitValue() != 0) {
                throw new IllegalStateException(command + " has failed");
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
