// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;

/**
 * A class data sharing archive, which saves about a fifth of a server's start. One process records its classes, and writes
 * them when it exits. Later processes of the same test run map these classes, which are already parsed and verified.
 * The JVM still loads and verifies each class whose bytes differ, and it ignores an archive that does not fit.
 */
public final class ClassArchive {
    private static final Duration WRITING_LIMIT = Duration.ofMinutes(6);
    private static final Map<String, ClassArchive> ALL = new HashMap<>();

    /** The JVM would list each class that it cannot archive, and so hide the last lines of the server's log. */
    private static final String QUIET = "-Xlog:disable";

    private final Path file;
    private final AtomicBoolean hasRecorder = new AtomicBoolean();

    private ClassArchive(String program) {
        Path directory = PayaraMicro.jar().resolveSibling("archives").resolve(program);
        this.file = EmptyDirectory.at(directory).resolve("classes.jsa");
    }

    /** Returns the archive of a program, all of whose processes must have the same class path. */
    public static synchronized ClassArchive of(String program) {
        return ALL.computeIfAbsent(program, ClassArchive::new);
    }

    /** Returns the JVM options that use the archive, or none as long as it has not been written. */
    public List<String> options() {
        return Files.exists(file) ? List.of("-XX:SharedArchiveFile=" + file, "-XX:+VerifySharedSpaces") : List.of();
    }

    /** Is empty if another process records or has recorded. It is also empty if the JDK has no archive to build on. */
    public Optional<Recording> record() {
        boolean isPossible = Files.exists(Jdk.own().home().resolve("lib/server/classes.jsa"));
        return isPossible && hasRecorder.compareAndSet(false, true) ? Optional.of(new Recording()) : Optional.empty();
    }

    /** The task of one process to write the archive. */
    public final class Recording {
        private final Path draft = file.resolveSibling("draft.jsa");

        private Recording() {}

        /** Returns the JVM options of that process. */
        public List<String> options() {
            return List.of("-XX:ArchiveClassesAtExit=" + draft, QUIET);
        }

        /** Stops the process and publishes its archive. If a test has killed the process, the next one records. */
        public void finish(ProcessHandle process) {
            process.destroy();
            if (!Eventually.becomesTrue(WRITING_LIMIT, () -> !process.isAlive())) {
                return;
            }
            if (!Files.exists(draft)) {
                hasRecorder.set(false);
                return;
            }
            try {
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
