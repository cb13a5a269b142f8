// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;

import jakarta.ws.rs.SeBootstrap;
import jakarta.ws.rs.core.Application;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.AsyncResource;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.internal.request.KeyHeader;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Jersey gets the listener for shutdowns through the service loader. The server matrix tests the shutdown itself. */
@OneRuntime
class ShutdownListenerTest {

    @Test
    void applicationWithoutServiceLoading_isWarnedOnce() throws Exception {
        // The applications below join the CDI container of this server, so no other test may share it.
        try (RunningServer server = RunningServer.of(AsyncResource.class, TestLogin.class)) {
            assertThat(warningsOfTwoRequests(server, true)).isEmpty();
            assertThat(warningsOfTwoRequests(server, false))
                    .singleElement()
                    .asString()
                    .contains("jakarta.ws.rs.loadServices");
        }
    }

    private static List<String> warningsOfTwoRequests(RunningServer server, boolean loadsServices) throws Exception {
        SeBootstrap.Instance instance = RunningServer.listen(new Listed(loadsServices));
        try (LogBook log = LogBook.open()) {
            for (String key : List.of("first-", "second-")) {
                HttpRequest.Builder request = HttpRequest.newBuilder(
                                instance.configuration().baseUri().resolve("later/suspended"))
                        .header(TestLogin.HEADER, "ann")
                        .header(KeyHeader.NAME, key + loadsServices);
                assertThat(server.send(AbstractHttpTest.post(request, "text/plain", "x"))
                                .statusCode())
                        .isEqualTo(201);
            }
            return log.warnings().stream()
                    .filter(warning -> warning.contains("IDEMPOTENT-610"))
                    .toList();
        } finally {
            instance.stop().toCompletableFuture().join();
        }
    }

    private static final class Listed extends Application {
        private final boolean loadsServices;

        Listed(boolean loadsServices) {
            this.loadsServices = loadsServices;
        }

        @Override
        public Set<Class<?>> getClasses() {
            return Set.of(AsyncResource.class, TestLogin.class, IdempotencyFeature.class);
        }

        @Override
        public Map<String, Object> getProperties() {
            return Map.of("jakarta.ws.rs.loadServices", loadsServices);
        }
    }
}
