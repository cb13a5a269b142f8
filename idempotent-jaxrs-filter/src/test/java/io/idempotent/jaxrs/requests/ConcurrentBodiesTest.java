// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.internal.request.KeyHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Sends large bodies of every shape at once, to a server whose heap has 256 MB. */
@EnabledOnOs(OS.LINUX)
@Tag("nightly")
class ConcurrentBodiesTest {
    private static final int LIMIT = 32 << 20;
    private static final int LONG = LIMIT - 1024;
    private static final String JSON = "application/json";
    private static final String FORM = "application/x-www-form-urlencoded";

    /** A character outside Latin-1 doubles the memory of the string that has it. */
    private enum Shape {
        MEMBERS(JSON, () -> "{" + numbered(300_000, "\"", "\":1,") + "\"last\":1}"),
        LONG_VALUE(JSON, () -> "{\"a\":\"\u20ac" + "x".repeat(LONG) + "\"}"),
        LONG_NAME(JSON, () -> "{\"\u20ac" + "x".repeat(LONG) + "\":1}"),
        LONG_NUMBER(JSON, () -> "1".repeat(LONG)),
        NESTED_NAMES(JSON, () -> ("{\"" + "x".repeat(LONG / 100) + "\":").repeat(99) + "1" + "}".repeat(99)),
        NESTED_ARRAYS(JSON, () -> "[".repeat(LONG)),
        FIELDS(FORM, () -> numbered(2_000_000, "", "=1&")),
        LONG_FIELDS(FORM, () -> ("a=\u20ac+" + "x".repeat(LONG / 2) + "&").repeat(2)),
        LONG_FIELD_NAME(FORM, () -> "\u20ac+" + "x".repeat(LONG)),
        ESCAPES(FORM, () -> "a=" + "%E2%82%AC".repeat(LONG / 18)),
        XML("application/xml", () -> "<a>".repeat(LONG / 3)),
        PARTS("multipart/mixed; boundary=b", () -> "--b\r\n\r\nx\r\n".repeat(LONG / 100) + "x".repeat(LONG / 2));

        final String type;

        @SuppressWarnings("ImmutableEnumChecker") // Each supplier is a function without state.
        final Supplier<String> body;

        Shape(String type, Supplier<String> body) {
            this.type = type;
            this.body = body;
        }
    }

    private static String numbered(int count, String before, String after) {
        return IntStream.range(0, count)
                .mapToObj(number -> before + number + after)
                .collect(Collectors.joining());
    }

    @Test
    void largeBodiesAtOnce_fitTheHeap(@TempDir Path directory) throws Exception {
        List<CompletableFuture<HttpResponse<String>>> responses = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            Files.writeString(directory.resolve(shape.name()), shape.body.get());
        }
        try (ChildServer server = ChildServer.started(directory, 256, LIMIT);
                HttpClient client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            for (Shape shape : Shape.values()) {
                for (int copy = 0; copy < (shape == Shape.MEMBERS ? 8 : 1); copy++) {
                    HttpRequest request = HttpRequest.newBuilder(server.address("upload"))
                            .header(TestLogin.HEADER, "ann")
                            .header(KeyHeader.NAME, shape + "-" + copy)
                            .header("Content-Type", shape.type)
                            .timeout(Duration.ofMinutes(3))
                            .POST(HttpRequest.BodyPublishers.ofFile(directory.resolve(shape.name())))
                            .build();
                    responses.add(client.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
                }
            }
            assertThat(responses)
                    .map(CompletableFuture::join)
                    .allSatisfy(response -> assertThat(response.statusCode())
                            .as(response.request().headers().toString())
                            .isEqualTo(200));
        }
    }
}
