// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes and signs callbacks as the provider does. */
final class Callbacks {
    static final String SECRET = "only-for-the-simulated-provider";

    private Callbacks() {}

    static String body(String charge, String status) {
        return "{\"charge\": \"%s\", \"status\": \"%s\"}".formatted(charge, status);
    }

    static String withEventId(String body, int id) {
        return body.replace("{", "{\"id\": \"E-" + id + "\", ");
    }

    static String signature(String body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(body.getBytes(UTF_8)));
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException(failure);
        }
    }

    static void deliver(CallbackResource resource, String body) throws IOException {
        resource.receive(signature(body), new ByteArrayInputStream(body.getBytes(UTF_8)));
    }
}
