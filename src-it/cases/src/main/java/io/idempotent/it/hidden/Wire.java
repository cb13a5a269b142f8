// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.zip.GZIPInputStream;

/** Makes the requests of the generated tests differ as real ones do, and reads their responses. */
public final class Wire {
    private Wire() {}

    /** Returns a new trace id, signature and client address, as every real retry has them. */
    public static Map<String, String> newHeaders() {
        String trace = UUID.randomUUID().toString().replace("-", "");
        return Map.of(
                "traceparent", "00-" + trace + "-" + trace.substring(16) + "-01",
                "Webhook-Signature", "v1," + UUID.randomUUID(),
                "X-Forwarded-For", "2001:db8::" + trace.substring(0, 4) + ":" + trace.substring(4, 8));
    }

    /** Returns the body of a response, which may be compressed with gzip. */
    public static String body(HttpResponse<byte[]> response) {
        return new String(decoded(response), StandardCharsets.UTF_8);
    }

    private static byte[] decoded(HttpResponse<byte[]> response) {
        if (response.headers().firstValue("Content-Encoding").isEmpty()) {
            return response.body();
        }
        try (GZIPInputStream plain = new GZIPInputStream(new ByteArrayInputStream(response.body()))) {
            return plain.readAllBytes();
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }
}
