// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes an order in several media types. */
final class OrderBodies {
    static final String BOUNDARY = "b7c1f0e2d9a84e55";

    private OrderBodies() {}

    /** An order has about 100 bytes, and 110 more for each line. The lines differ, because PostgreSQL compresses them. */
    static byte[] withLines(int count) {
        Random random = new Random(1);
        String lines = Stream.generate(() -> line(random)).limit(count).collect(Collectors.joining(","));
        return """
                {"id":"SO-7","cents":1250,"currency":"EUR","note":"two litres of milk, please","lines":[%s]}""".formatted(lines).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a form with one field for each line. */
    static byte[] asForm(int lines) {
        return utf8(new SampleValues()
                .order(lines).lines().stream()
                        .map(line -> line.article() + "=" + line.name().replace(' ', '+'))
                        .collect(Collectors.joining("&")));
    }

    static byte[] asXml(int lines) {
        return utf8(new SampleValues()
                .order(lines).lines().stream()
                        .map(line ->
                                "<line><article>%s</article><name>%s</name><amount>%d</amount><price>%s</price></line>"
                                        .formatted(line.article(), line.name(), line.amount(), line.price()))
                        .collect(Collectors.joining("", "<order>", "</order>")));
    }

    /** Returns a multipart body with one file of random bytes. */
    static byte[] asUpload(int length) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(
                utf8("--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"order.pdf\"\r\n"
                        + "Content-Type: application/pdf\r\n\r\n"));
        body.writeBytes(new SampleValues().bytes(length));
        body.writeBytes(utf8("\r\n--" + BOUNDARY + "--\r\n"));
        return body.toByteArray();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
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
