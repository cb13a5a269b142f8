// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import jakarta.ws.rs.Path;

import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.jspecify.annotations.Nullable;

/** Runs {@link OfferResources} on H2. */
final class OfferServer {
    static final int MAX_BODY = 4096;

    /** PIT runs each test as if it were alone in its class, and sets this property to save a start for each. */
    private static final boolean OUTLIVES_ITS_CLASS = Boolean.getBoolean("tests.keep-server");

    private static @Nullable RunningServer server;

    private OfferServer() {}

    static void start() throws Exception {
        if (server != null) {
            return;
        }
        Stream<Class<?>> resources =
                Stream.of(OfferResources.class.getClasses()).filter(type -> type.isAnnotationPresent(Path.class));
        Stream<Class<?>> providers =
                Stream.of(OfferProviders.class.getClasses()).filter(type -> !type.isAnnotation());
        server = RunningServer.with(
                Map.of(
                        "idempotent.store",
                        "auto",
                        "idempotent.datasource",
                        "default",
                        "idempotent.http.allow-anonymous",
                        "true",
                        // The tests read the records, which a header key would otherwise encrypt.
                        "idempotent.records.show-keys",
                        "true",
                        "idempotent.max-result",
                        String.valueOf(MAX_BODY)),
                Stream.concat(Stream.concat(resources, providers), Stream.of(TestLogin.class))
                        .toArray(Class<?>[]::new));
    }

    static RunningServer running() {
        return Objects.requireNonNull(server);
    }

    static long recordsWith(String text) {
        String hex = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
        return running()
                .bean(Database.class)
                .number("SELECT COUNT(*) FROM idempotency_reservation WHERE RAWTOHEX(result) LIKE '%" + hex + "%'");
    }

    static void stop() {
        if (server != null && !OUTLIVES_ITS_CLASS) {
            server.close();
            server = null;
        }
    }
}
