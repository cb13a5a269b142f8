// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

import jakarta.ws.rs.core.MediaType;

import io.idempotent.testing.Jdk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Many large bodies at once are all compared by value, in a JVM whose heap has 256 MB. */
@Tag("slow")
class ParserMemoryTest {
    private static final int REQUESTS = 16;
    private static final int LIMIT = 10 * 1024 * 1024;

    @Test
    void concurrentBodiesOfEachShape_fitTheHeap(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(
                        Jdk.own().program("java"),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ParserMemoryTest.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(4, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    }

    static void main() throws Exception {
        MediaType json = MediaType.APPLICATION_JSON_TYPE;
        MediaType form = MediaType.APPLICATION_FORM_URLENCODED_TYPE;
        byte[] members = utf8("{" + join(300_000, "\"%d\":1", ",") + "}");
        readAtOnce(json, "identity", members);
        readAtOnce(json, "gzip", gzip(members));
        readAtOnce(json, "identity", utf8("{\"" + "€".repeat(3_000_000) + "\":1}"));
        readAtOnce(form, "identity", utf8(join(300_000, "%d=1", "&")));
        readAtOnce(form, "identity", utf8("note=%E2%82%AC" + "x".repeat(10_000_000)));
    }

    private static void readAtOnce(MediaType type, String encoding, byte[] content) throws Exception {
        CyclicBarrier allArrived = new CyclicBarrier(REQUESTS);
        Callable<Boolean> request = () -> {
            try (SpooledBody body =
                    SpooledBody.read(new ByteArrayInputStream(content), LIMIT).orElseThrow()) {
                allArrived.await();
                return new RequestContent(type, encoding, LIMIT, Set.of())
                        .condensedValues(body)
                        .isPresent();
            }
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(REQUESTS)) {
            for (Future<Boolean> hasValues : threads.invokeAll(Collections.nCopies(REQUESTS, request))) {
                assertThat(hasValues.get()).isTrue();
            }
        }
    }

    private static String join(int count, String pattern, String separator) {
        return IntStream.range(0, count).mapToObj(pattern::formatted).collect(Collectors.joining(separator));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream stream = new GZIPOutputStream(compressed)) {
            stream.write(content);
        }
        return compressed.toByteArray();
    }
}
