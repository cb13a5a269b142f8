// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import io.idempotent.spi.Fingerprint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class DigestEncoderTest {
    private static final int TUPLES = 200_000;
    private static final String[] PIECES = {
        "",
        "a",
        "b",
        ":",
        "{",
        "}",
        "{}",
        "|",
        "\0",
        "\0\0\0\1",
        "\1",
        "T",
        "N",
        "1",
        " ",
        "\u00e7",
        "\ud83d\ude00",
        "\ud83d",
        "\ude00",
        "?",
        "\ufffd",
        "a:b",
        "*",
        "#{",
        "'"
    };

    /** Everything that enters a digest. */
    record Tuple(Optional<String> tenant, Optional<String> principal, String operation, List<CanonicalValue> parts) {
        byte[] encoded() {
            return DigestEncoder.collecting()
                    .key(tenant, principal, operation, parts)
                    .toArray();
        }
    }

    @Test
    @Tag("slow")
    void differentTuples_neverHaveOneEncoding() {
        Random random = new Random(77);
        Map<ByteBuffer, Tuple> seen = new HashMap<>(2 * TUPLES);
        for (int i = 0; i < TUPLES; i++) {
            Tuple tuple = tuple(random);
            Tuple other = seen.putIfAbsent(ByteBuffer.wrap(tuple.encoded()), tuple);
            if (other != null && !other.equals(tuple)) {
                assertThat(other).isEqualTo(tuple);
            }
        }
        assertThat(seen).hasSizeGreaterThan(TUPLES / 2);
    }

    @Test
    void partBoundaries_changeTheDigest() {
        assertThat(List.of(
                        digest(Optional.of("a:b"), Optional.empty(), "o", "c"),
                        digest(Optional.of("a"), Optional.empty(), "o", "b:c"),
                        digest(Optional.of("a"), Optional.of("b"), "o", "c"),
                        digest(Optional.empty(), Optional.of("a"), "o", "c"),
                        digest(Optional.of("a"), Optional.empty(), "o", "c"),
                        digest(Optional.of(""), Optional.empty(), "o", "c"),
                        digest(Optional.empty(), Optional.of(""), "o", "c"),
                        digest(Optional.empty(), Optional.empty(), "o", "c"),
                        digest(Optional.empty(), Optional.empty(), "", "c"),
                        digest(Optional.empty(), Optional.empty(), "o", "c", ""),
                        digest(Optional.empty(), Optional.empty(), "o", "", "c"),
                        digest(Optional.empty(), Optional.empty(), "o"),
                        digest(Optional.empty(), Optional.empty(), "o", "lock"),
                        digest(Optional.empty(), Optional.empty(), "o", "{lock}")))
                .doesNotHaveDuplicates();
    }

    @Test
    void keys_areNeitherTrimmedNorFolded() {
        assertThat(List.of(one("abc"), one("ABC"), one("abc "), one("ab\u00e7"), one("abc\u0327"), one(" abc")))
                .doesNotHaveDuplicates();
    }

    @Test
    void fingerprintOfNothing_isNone() {
        assertThat(DigestEncoder.fingerprint(List.of())).isEqualTo(Fingerprint.NONE);
        assertThat(DigestEncoder.fingerprint(List.of(Keys.payload(null)))).isNotEqualTo(Fingerprint.NONE);
    }

    @Test
    void fingerprint_isNoPrefixOfTheDigest() {
        List<CanonicalValue> parts = List.of(CanonicalValue.text("a"));
        String digest = DigestEncoder.digest(Optional.empty(), Optional.empty(), "", parts)
                .value()
                .hex();
        assertThat(digest)
                .doesNotStartWith(DigestEncoder.fingerprint(parts).value().hex());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 123, 124, 125, 251, 252, 253, 10_000})
    void frames_holdAnyLength(int length) {
        byte[] text = "x".repeat(length).getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        expected.writeBytes(new byte[] {0, 0, (byte) (length >>> 8), (byte) length});
        expected.writeBytes(text);
        expected.write(7);
        assertThat(DigestEncoder.collecting()
                        .number(text.length)
                        .raw(text)
                        .octet(7)
                        .toArray())
                .isEqualTo(expected.toByteArray());
    }

    /** The encoding equals the JDK's, except that an unpaired surrogate does not become a question mark. */
    @Test
    void strings_areUtf8() {
        for (String text :
                List.of("", "order 4711", "\u007f\u0080\u07ff\u0800\uffff", "\ud83d\ude00", "\u9000\u6b3e")) {
            byte[] expected = text.getBytes(StandardCharsets.UTF_8);
            assertThat(DigestEncoder.collecting().text(text).toArray())
                    .isEqualTo(DigestEncoder.collecting()
                            .number(expected.length)
                            .raw(expected)
                            .toArray());
        }
        assertThat(DigestEncoder.collecting().text("a\ud83d").toArray())
                .containsExactly(0, 0, 0, 4, 'a', 0xED, 0xA0, 0xBD);
    }

    @Test
    void hash_coversOnlyWrittenBytes() throws NoSuchAlgorithmException {
        DigestEncoder frames = DigestEncoder.collecting().text("a").text("b");
        byte[] hash = DigestEncoder.hashing().text("a").text("b").sha256();
        assertThat(hash).isEqualTo(MessageDigest.getInstance("SHA-256").digest(frames.toArray()));
    }

    private static String one(String key) {
        return digest(Optional.empty(), Optional.empty(), "o", key);
    }

    private static String digest(Optional<String> tenant, Optional<String> principal, String operation, String... key) {
        List<CanonicalValue> parts =
                List.of(key).stream().map(CanonicalValue::text).toList();
        return DigestEncoder.digest(tenant, principal, operation, parts).value().hex();
    }

    private static Tuple tuple(Random random) {
        List<CanonicalValue> parts = new ArrayList<>();
        for (int count = random.nextInt(4); count > 0; count--) {
            parts.add(part(random));
        }
        return new Tuple(optional(random), optional(random), text(random), parts);
    }

    private static CanonicalValue part(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> Keys.payload(random.nextInt(100));
            case 1 -> Keys.payload(List.of(text(random), text(random)));
            case 2 -> Keys.payload(Map.of(text(random), text(random)));
            case 3 -> Keys.payload(new Object[] {null, text(random)});
            case 4 -> Keys.payload(text(random).getBytes(StandardCharsets.UTF_8));
            default -> CanonicalValue.text(text(random));
        };
    }

    private static Optional<String> optional(Random random) {
        return random.nextInt(3) == 0 ? Optional.empty() : Optional.of(text(random));
    }

    /**
     * Most strings are short, so that many tuples are similar. A few have about 256 characters, at which their length
     * needs a second byte.
     */
    private static String text(Random random) {
        if (random.nextInt(500) == 0) {
            return "x".repeat(254 + random.nextInt(4));
        }
        StringBuilder text = new StringBuilder();
        for (int count = random.nextInt(3); count > 0; count--) {
            text.append(PIECES[random.nextInt(PIECES.length)]);
        }
        return text.toString();
    }
}
