// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;

import jakarta.ws.rs.core.MediaType;

import io.idempotent.testing.FuzzTarget;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Any bytes can claim to be compressed, and compression never changes what a body says. */
class RequestContentFuzzTest extends FuzzTarget {
    private static final int LIMIT = 100_000;

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    private static Optional<List<Object>> digest(String encoding, byte[] content) throws IOException {
        try (SpooledBody body = SpooledBody.read(new ByteArrayInputStream(content), Long.MAX_VALUE)
                .orElseThrow()) {
            RequestContent reading = new RequestContent(MediaType.APPLICATION_JSON_TYPE, encoding, LIMIT, Set.of());
            Optional<BodyDigest> digest = reading.digest(body);
            return digest.isEmpty()
                    ? Optional.empty()
                    : Optional.of(List.of(digest.get(), reading.wholeValues(body), reading.condensedValues(body)));
        }
    }

    @Override
    protected int mutations() {
        return 1_500;
    }

    @Override
    protected List<byte[]> seeds() throws IOException {
        byte[] json = "{\"a\":[1,\"b\"]}".getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(deflated)) {
            out.write(json);
        }
        return List.of(json, gzip(json), gzip(new byte[0]), gzip(new byte[2 * LIMIT]), deflated.toByteArray());
    }

    @Override
    protected void check(byte[] input) throws IOException {
        assertThat(digest("gzip", gzip(input))).isPresent().isEqualTo(digest("identity", input));
        digest("deflate", input);
        try {
            digest("gzip", input);
        } catch (MalformedBodyException rejected) {
            assertThat(rejected.detail()).contains("gzip");
        }
    }

    @Test
    void twentyThousandEmptyMembers_doNotOverflowTheStack() throws IOException {
        byte[] members = new String(gzip(new byte[0]), StandardCharsets.ISO_8859_1)
                .repeat(20_000)
                .getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> digest("gzip", members)).isInstanceOf(MalformedBodyException.class);
    }
}
