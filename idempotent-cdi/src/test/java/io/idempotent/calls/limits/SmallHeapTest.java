// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.limits;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.idempotent.testing.Jdk;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs each of the {@link LargeInputs} in a JVM of its own, whose heap has 256 MB. */
@Tag("nightly")
class SmallHeapTest {
    @ParameterizedTest
    @CsvSource({
        "RESULTS, POSTGRESQL",
        "PAYLOADS, POSTGRESQL",
        "NUMBERED_LINES, POSTGRESQL",
        "CONCURRENT_RESULTS, POSTGRESQL",
        "BATCHES, POSTGRESQL",
        "BATCHES, MARIADB",
        "RECORDS, POSTGRESQL"
    })
    void largeInput_fitsTheHeap(LargeInputs inputs, TestDatabase database, @TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(
                        Jdk.own().program("java"),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeInputs.class.getName(),
                        inputs.name(),
                        database.name(),
                        database.newUrl())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(8, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    }
}
