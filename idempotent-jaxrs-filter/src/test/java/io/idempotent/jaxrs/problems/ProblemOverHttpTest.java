// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.problems;

import java.io.StringReader;
import java.net.http.HttpResponse;
import java.util.stream.Stream;

import jakarta.json.Json;
import jakarta.json.JsonObject;

import io.idempotent.Refusal;
import io.idempotent.jaxrs.IdempotencyExceptionMapper;
import io.idempotent.jaxrs.fixtures.Refusing;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.Samples;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The responses as a caller sees them. */
class ProblemOverHttpTest {
    private static RunningServer server;

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.of(Refusing.class, IdempotencyExceptionMapper.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "OperationInProgressException, 409, in-progress,         2",
        "InDoubtException,             409, in-doubt,           30",
        "AlreadySucceededException,    409, already-done,",
        "KeyReusedException,           422, key-reused,",
        "KEY_MISSING,                  400, key-missing,",
        "KEY_INVALID,                  400, key-invalid,",
        "TOKEN_EXPIRED,                410, token-expired,",
        "FAILED,                       409, failed,",
        "ANSWER_GONE,                  409, answer-gone,",
        "LEASE_LOST,                   409, lease-lost,          1",
        "TransactionLostException,     503, outcome-unknown,     1",
        "UNAVAILABLE,                  503, unavailable,         1",
        "StoreUnavailableException,    503, unavailable,         2",
        "ResultNotStorableException,   500, result-not-storable,",
        "INVALID_OPERATION,            500, invalid-operation,"
    })
    void exception_isMappedAsDocumented(String exception, int status, String slug, String retryAfter) throws Exception {
        HttpResponse<String> answer = server.get("refuse/" + exception);

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(answer.headers().firstValue("Retry-After").orElse(null)).isEqualTo(retryAfter);
        JsonObject problem = json(answer.body());
        assertThat(problem.keySet()).containsExactlyInAnyOrder("type", "code", "title", "status", "detail");
        assertThat(problem.getString("type")).isEqualTo("/idempotent/problems/" + slug);
        assertThat(problem.getInt("status")).isEqualTo(status);
    }

    /** A new constant needs no line here. */
    @ParameterizedTest
    @EnumSource
    void rejection_hasItsProblemDocument(Refusal refusal) throws Exception {
        HttpResponse<String> answer = server.get("refuse/" + refusal.name());

        assertThat(answer.statusCode()).isEqualTo(refusal.status());
        assertThat(json(answer.body()).getString("type")).isEqualTo("/idempotent/problems/" + refusal.id());
        assertThat(json(answer.body()).getString("code")).isEqualTo(refusal.id());
        assertThat(answer.headers().firstValue("WWW-Authenticate").orElse(null))
                .isEqualTo(refusal.status() == 401 ? "Bearer realm=\"api\"" : null);
    }

    @ParameterizedTest
    @MethodSource("everyException")
    void response_namesNothingInternal(String exception) throws Exception {
        HttpResponse<String> answer = server.get("refuse/" + exception);

        assertThat(answer.body()).doesNotContain(Samples.SECRET, "Exception", "io.idempotent.");
        assertThat(json(answer.body()).getString("detail")).isNotBlank();
        assertThat(json(answer.body()).getString("title")).isNotBlank();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ResultNotStorableException", "INVALID_OPERATION"})
    void faultOfTheProgram_isInTheLog_asItsClientReads(String exception) throws Exception {
        try (LogBook log = LogBook.open()) {
            HttpResponse<String> answer = server.get("refuse/" + exception);

            assertThat(json(answer.body()).getString("detail")).endsWith("Its log names the cause.");
            assertThat(log.messages()).singleElement().asString().contains(Samples.SECRET);
        }
    }

    @Test
    void resultThatNoSerialiserWrites_isLoggedWithTheTypeOfItsFailure() throws Exception {
        try (LogBook log = LogBook.open()) {
            server.get("refuse/ResultNotStorableException");

            assertThat(log.messages()).singleElement().asString().contains(Samples.SERIALISER);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 1", "1000, 1", "1001, 2", "29999, 30", "30000, 30"})
    void retryAfter_isWholeSecondsRoundedUp(long millis, String seconds) throws Exception {
        HttpResponse<String> answer = server.get("refuse/in-progress/" + millis);

        assertThat(answer.headers().firstValue("Retry-After")).hasValue(seconds);
    }

    /** Only if the operation is configured so; and nobody shall take it for the response. */
    @ParameterizedTest
    @ValueSource(ints = {200, 202, 204})
    void inDoubt_isAcknowledgedWithoutABody_ifConfigured(int status) throws Exception {
        HttpResponse<String> answer = server.get("refuse/in-doubt/" + status);

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).isEmpty();
        assertThat(answer.headers().firstValue("Idempotent-Replayed")).isEmpty();
    }

    @Test
    void responseOfTheResource_isNotTouched() throws Exception {
        HttpResponse<String> answer = server.get("refuse");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("nothing to refuse");
    }

    static Stream<String> everyException() {
        return Samples.all().map(Samples::name);
    }

    private static JsonObject json(String body) {
        return Json.createReader(new StringReader(body)).readObject();
    }
}
