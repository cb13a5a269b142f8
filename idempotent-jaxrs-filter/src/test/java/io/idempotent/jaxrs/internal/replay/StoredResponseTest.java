// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.spi.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class StoredResponseTest {
    private static final StoredResponse ANSWER = answer(
            "text/plain;charset=UTF-8",
            new StoredResponse.Header("Location", "https://shop.example/orders/7"),
            new StoredResponse.Header("ETag", "\"v7\""));

    private static StoredResponse answer(String mediaType, StoredResponse.Header... headers) {
        Bytes content = Bytes.of("seven".getBytes(StandardCharsets.UTF_8));
        return new StoredResponse(
                201,
                Optional.of(new StoredResponse.Type(mediaType, false)),
                List.of(headers),
                StoredResponse.Entity.TEXT,
                content,
                true);
    }

    private static Bytes written(StoredResponse answer) {
        return answer.write().orElseThrow();
    }

    @Test
    void response_readsAsItWasWritten() {
        assertThat(StoredResponse.read(written(ANSWER))).hasValue(ANSWER);
    }

    @Test
    void typeThatWasLeftOpen_isReadAsOpen() {
        StoredResponse open = StoredResponse.withoutBody(200, null, List.of())
                .with(new StoredResponse.Type("text/plain", true), StoredResponse.Entity.BYTES, Bytes.empty());

        assertThat(StoredResponse.read(written(open))).hasValue(open);
    }

    /** Quarkus' writer of JSON does so; the runtime still labels the response in its own way. */
    @Test
    void writerThatRepeatsTheTypeItWasGiven_leavesItOpen() {
        StoredResponse open = StoredResponse.withoutBody(200, null, List.of())
                .with(new StoredResponse.Type("application/json", true), StoredResponse.Entity.OBJECT, Bytes.empty());

        assertThat(open.with(Map.of("Content-Type", List.of("application/json"))))
                .isEqualTo(open);
        assertThat(open.with(Map.of("Content-Type", List.of("application/json;v=2")))
                        .type())
                .hasValue(new StoredResponse.Type("application/json;v=2", false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "/", "text/", "*/*", "text/*", "text/plain\r\nSet-Cookie: a=b", "text/plain\u0000"})
    void mediaTypeThatIsNone_isNoResponse(String mediaType) {
        assertThat(StoredResponse.read(written(answer(mediaType)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ETag,     'v7\r\nSet-Cookie: a=b'",
        "ETag,     'v7\n'",
        "Link,     'a\u0000b'",
        "Link,     'a\u007fb'",
        "'E Tag',  v7",
        "'ETag:',  v7",
        "'E\r\nT', v7",
        "'',       v7",
        "Location, 'not an address'",
        "Location, ''"
    })
    void headerThatIsNone_isNoResponse(String name, String value) {
        StoredResponse answer = answer("text/plain", new StoredResponse.Header(name, value));

        assertThat(StoredResponse.read(written(answer))).isEmpty();
    }

    @Test
    void everyShortenedResponse_isNone() {
        byte[] whole = written(ANSWER).toArray();
        for (int length = 0; length < whole.length; length++) {
            assertThat(StoredResponse.read(Bytes.of(Arrays.copyOf(whole, length))))
                    .isEmpty();
        }
    }

    /** It reads as another response, or as none; never as something that no runtime can send. */
    @Test
    void everyChangedBit_leavesNothingThatCannotBeSent() {
        byte[] whole = written(ANSWER).toArray();
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] changed = whole.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));

            assertThat(StoredResponse.read(Bytes.of(changed)).filter(read -> !read.canBeSent()))
                    .isEmpty();
        }
    }

    @Test
    void headerOfAWriter_replacesOnlyTheHeaderOfItsName() {
        StoredResponse written = answer("text/plain")
                .noting("X-Cost", "60")
                .noting("X-Order", "7")
                .with(Map.of("X-Cost", List.of("masked")));

        assertThat(written.headers()).extracting(StoredResponse.Header::value).containsExactlyInAnyOrder("7", "masked");
    }

    /** If the draft counts as sent, retries get the draft. */
    @Test
    void draft_countsAsSent_onlyIfTheRuntimeMadeAllDifferences() {
        StoredResponse plain = answer("text/plain").noting("Location", "orders/7");
        StoredResponse draft = plain.noting("ETag", "\"v7\"");

        assertThat(draft.isSentAs(ANSWER)).isTrue();
        assertThat(List.of(
                        new StoredResponse(403, draft.type(), draft.headers(), draft.entity(), draft.body(), true),
                        draft.with(draft.type().orElseThrow(), draft.entity(), Bytes.empty()),
                        draft.with(Map.of("Content-Type", List.of("text/html"))),
                        draft.with(Map.of("Location", List.of("orders/8"))),
                        draft.noting("Link", "</orders>"),
                        plain,
                        plain.noting("ETag", "W/\"v7\""),
                        plain.noting("X-Version", "\"v7\"")))
                .noneMatch(draft::isSentAs);
    }

    @ParameterizedTest
    @CsvSource({"199, false", "200, true", "599, true", "600, false"})
    void everyFinalStatus_isRead(int status, boolean isRead) {
        assertThat(StoredResponse.read(written(StoredResponse.withoutBody(status, null, List.of())))
                        .isPresent())
                .isEqualTo(isRead);
    }
}
