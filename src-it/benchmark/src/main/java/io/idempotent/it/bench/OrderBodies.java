// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the JSON of an order. */
final class OrderBodies {
    private OrderBodies() {}

    /** An order has about 100 bytes, and 110 more for each line. The lines differ, because PostgreSQL compresses them. */
    static byte[] withLines(int count) {
        Random random = new Random(1);
        String lines = Stream.generate(() -> line(random)).limit(count).collect(Collectors.joining(","));
        return """
                {"id":"SO-7","cents":1250,"currency":"EUR","note":"two litres of milk, please","lines":[%s]}""".formatted(lines).getBytes(StandardCharsets.UTF_8);
    }

    private static String line(Random random) {
        return String.format(
                Locale.ROOT,
                "{\"article\":\"A-%06d\",\"name\":\"Article %08x of the range\",\"amount\":%d,\"price\":%d.%02d,"
                        + "\"delivery\":\"2027-01-%02d\"}",
                random.nextInt(1_000_000),
                random.nextInt(),
                random.nextInt(1, 10),
                random.nextInt(1, 100),
                random.nextInt(100),
                random.nextInt(1, 29));
    }
}
