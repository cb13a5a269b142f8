// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Random changes of valid inputs; the same ones for the same seed. */
final class Mutations {
    static final int MAX_LENGTH = 64 * 1024;

    /** Extreme lengths and counts, binary and decimal, and what delimits text formats. */
    private static final List<String> TOKENS = List.of(
            "\0",
            "\0\0\0\0",
            "\177\377",
            "\177\377\377\377",
            "\200\0\0\0",
            "\377",
            "\377\377\377\377",
            "-1",
            "0",
            "2147483647",
            "99999999999999999999",
            "\r\n",
            "\"",
            "\\",
            "%",
            "&",
            "=",
            ";",
            ",",
            " ",
            "[",
            "{");

    private final List<byte[]> seeds;
    private final Random random;

    Mutations(List<byte[]> seeds, long seed) {
        this.seeds = seeds;
        this.random = new Random(seed);
    }

    byte[] next() {
        byte[] input = anyOf(seeds);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            input = mutated(input);
        }
        return input;
    }

    private byte[] mutated(byte[] input) {
        int at = random.nextInt(input.length + 1);
        int length = Math.min(input.length - at, 1 + random.nextInt(8));
        byte[] token = anyOf(TOKENS).getBytes(StandardCharsets.ISO_8859_1);
        return switch (random.nextInt(8)) {
            case 0 -> at == input.length ? input : replaced(input, at, 1, (byte) (input[at] ^ 1 << random.nextInt(8)));
            case 1 -> replaced(input, at, 1, (byte) random.nextInt());
            case 2 -> replaced(input, at, token.length, token);
            case 3 -> replaced(input, at, 0, token);
            case 4 -> replaced(input, at, length);
            case 5 -> Arrays.copyOf(input, at);
            case 6 -> replaced(input, at, 0, repeated(input, at, length));
            default -> replaced(input, at, length, sliceOf(anyOf(seeds)));
        };
    }

    /** Up to 4,096 times, for deep nesting and long lists. */
    private byte[] repeated(byte[] input, int at, int length) {
        ByteArrayOutputStream copies = new ByteArrayOutputStream();
        for (int count = 1 << random.nextInt(13); count > 0; count--) {
            copies.write(input, at, length);
        }
        return copies.toByteArray();
    }

    private byte[] sliceOf(byte[] other) {
        int from = random.nextInt(other.length + 1);
        return Arrays.copyOfRange(other, from, from + random.nextInt(other.length - from + 1));
    }

    private static byte[] replaced(byte[] input, int at, int length, byte... replacement) {
        int end = Math.min(input.length, at + length);
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        result.write(input, 0, at);
        result.writeBytes(replacement);
        result.write(input, end, input.length - end);
        return Arrays.copyOf(result.toByteArray(), Math.min(MAX_LENGTH, result.size()));
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
