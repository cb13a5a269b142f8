// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.Callable;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.AsyncResource;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.internal.request.KeyHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** However this module is registered, one request has one attempt. */
@Tag("smoke")
class RegistrationTest {

    private static HttpResponse<byte[]> sent(RunningServer server) throws Exception {
        return server.send(AbstractHttpTest.post(
                server.request("later/suspended")
                        .header(TestLogin.HEADER, "ann")
                        .header(KeyHeader.NAME, "registered"),
                "text/plain",
                "x"));
    }

    private static void assertRunsOnce(RunningServer server) throws Exception {
        HttpResponse<byte[]> first = sent(server);
        HttpResponse<byte[]> second = AbstractHttpTest.afterwards(() -> sent(server));

        assertThat(first.statusCode()).isEqualTo(201);
        AbstractHttpTest.assertSame(first, second);
        assertThat(second.headers().allValues("Idempotent-Replayed")).containsExactly("true");
    }

    /** Such an application says all its classes itself; the feature comes by the service loader. */
    @Test
    void applicationThatListsItsClasses_isIntercepted() throws Exception {
        try (RunningServer server = RunningServer.of(AsyncResource.class, TestLogin.class)) {
            assertRunsOnce(server);
        }
    }

    /** As the APIs of some payment companies have it. */
    @Test
    void headerOfAnotherName_carriesTheKey() throws Exception {
        try (RunningServer server = RunningServer.with(
                Map.of("idempotent.http.key-header", "PayPal-Request-Id"), AsyncResource.class, TestLogin.class)) {
            Callable<HttpResponse<byte[]>> request = () -> server.send(AbstractHttpTest.post(
                    server.request("later/suspended")
                            .header(TestLogin.HEADER, "ann")
                            .header("PayPal-Request-Id", "7"),
                    "text/plain",
                    "x"));
            HttpResponse<byte[]> first = request.call();

            assertThat(first.statusCode()).isEqualTo(201);
            AbstractHttpTest.assertSame(first, AbstractHttpTest.afterwards(request));
            assertThat(AbstractHttpTest.text(sent(server))).contains("key-missing", "PayPal-Request-Id");
        }
    }

    /** As where the server scans for providers, too. */
    @Test
    void registeredTwice_isInterceptedOnce() throws Exception {
        try (RunningServer server = RunningServer.of(
                AsyncResource.class,
                TestLogin.class,
                IdempotencyFeature.class,
                IdempotencyExceptionMapper.class,
                Registration.class)) {
            assertRunsOnce(server);
        }
    }
}
