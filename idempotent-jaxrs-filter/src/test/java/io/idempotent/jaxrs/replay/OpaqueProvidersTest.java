// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import com.shop.Payroll;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Bodies;
import io.idempotent.jaxrs.fixtures.RightsDesk;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import net.gateway.Filters;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** A retry reveals no more than the first response, however the method has chosen its view. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OpaqueProvidersTest {
    static final List<String> KEY_TYPES = List.of("header", "argument");

    final LogBook log = LogBook.open();
    RunningServer server;
    private List<String> atStartup;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "entity",
                "response",
                "primitive",
                "dynamic",
                "filterStream",
                "interceptorStream",
                "serializer",
                "exception"
            })
    void firstResponseAndRetry_areAsWithoutTheAnnotation(String method) {
        assertThat(plain(method)).matches("(200|422).*").doesNotContain("SECRET", "5000");
        for (String keyType : KEY_TYPES) {
            assertThat(send(request(keyType + "/" + method, "sent")))
                    .as(keyType)
                    .isEqualTo(plain(method));
            assertThat(retry(keyType + "/" + method, "sent"))
                    .as("retry by %s", keyType)
                    .isEqualTo(plain(method));
        }
    }

    @Test
    void maskedAndCompressedBody_isReplayedToAClientWithoutGzip() {
        send(request("header/interceptorStream", "gzip").header("Accept-Encoding", "gzip"));

        assertThat(retry("header/interceptorStream", "gzip")).isEqualTo(plain("interceptorStream"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "own", "joined"})
    void asynchronousResponse_isFilteredOnTheThreadThatResumes(String thread) {
        assertThat(send(request("async/" + thread, thread))).isEqualTo(plain("entity"));
        assertThat(retry("async/" + thread, thread)).isEqualTo(plain("entity"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"harmless", "entity", "response", "exception"})
    void everyReplay_isAuthorized(String method) {
        for (String keyType : KEY_TYPES) {
            send(request(keyType + "/" + method, "revoked"));

            assertThat(send(request(keyType + "/" + method, "revoked").header(RightsDesk.Authorizer.HEADER, method)))
                    .startsWith("403");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"entity", "response", "interceptorStream", "exception", "harmless", "wrapped", "declared"})
    void unsentResponse_andAnotherCaller_areGone(String method) {
        for (String keyType : KEY_TYPES) {
            assertThat(afterUnsent(keyType + "/" + method)).contains("answer-gone");
        }
        assertThat(forAnotherUser(method)).contains("answer-gone");
    }

    @Test
    void duplicateBeforeTheResponse_isInProgress() {
        AtomicReference<String> duplicate = new AtomicReference<>();
        Filters.beforeResponse = () -> {
            Filters.beforeResponse = () -> {};
            duplicate.set(send(request("argument/entity", "early")));
        };

        assertThat(send(request("argument/entity", "early"))).isEqualTo(plain("entity"));
        assertThat(duplicate.get()).contains("in-progress");
    }

    @Test
    void startup_namesEachUndeclaredProviderOnce() {
        assertThat(atStartup)
                .filteredOn(message -> message.contains("is not declared repeatable"))
                .allSatisfy(message -> assertThat(message).contains("@RepeatableProvider", "repeatable-providers"))
                .map(message -> message.replaceFirst(".*\\.(\\w+) is not declared.*", "$1"))
                .contains("Blanking", "MaskingFilter", "MaskingInterceptor", "Gzip")
                .doesNotContain("Audit", "ListedAudit", "Cors")
                .doesNotHaveDuplicates();
    }

    @BeforeAll
    void start() throws Exception {
        server = RunningServer.with(
                Map.of(
                        // A response that is stored later must amend an encrypted outcome, too.
                        "idempotent.encryption.keys",
                        "a:" + "A".repeat(44),
                        "idempotent.http.repeatable-providers",
                        "net.gateway.Filters.ListedAudit"),
                Stream.concat(
                                Stream.of(Filters.class.getClasses())
                                        .filter(type -> !type.isAnnotation() && type != Filters.Added.class),
                                Stream.of(
                                        Payroll.Plain.class,
                                        Payroll.ByHeader.class,
                                        Payroll.ByArgument.class,
                                        Payroll.Async.class,
                                        Payroll.DeclinedMapper.class,
                                        Bodies.Hiding.class,
                                        TestLogin.class))
                        .toArray(Class<?>[]::new));
        // A servlet container can start the application at its first request.
        plain("harmless");
        atStartup = log.said();
    }

    @AfterAll
    void stop() {
        log.close();
        server.close();
    }

    HttpRequest.Builder anonymous(String path, String key) {
        return server.request("payroll/" + path)
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.noBody());
    }

    HttpRequest.Builder request(String path, String key) {
        return anonymous(path, key).header(TestLogin.HEADER, "ann");
    }

    String send(HttpRequest.Builder request) {
        HttpResponse<byte[]> response = assertDoesNotThrow(() -> server.send(request));
        return response.statusCode() + " " + response.headers().allValues("X-Salary") + AbstractHttpTest.text(response);
    }

    String plain(String method) {
        return send(request("plain/" + method, "none"));
    }

    String retry(String path, String key) {
        AtomicReference<String> last = new AtomicReference<>();
        Eventually.holds(
                Duration.ofSeconds(30),
                () -> !last.updateAndGet(before -> send(request(path, key))).contains("in-progress"));
        return last.get();
    }

    String afterUnsent(String path) {
        send(request(path, "unsent").header(Bodies.Hiding.HEADER, "1"));
        return retry(path, "unsent");
    }

    String forAnotherUser(String method) {
        send(request("argument/" + method, "other"));
        return send(request("argument/" + method, "other").setHeader(TestLogin.HEADER, "bob"));
    }
}
