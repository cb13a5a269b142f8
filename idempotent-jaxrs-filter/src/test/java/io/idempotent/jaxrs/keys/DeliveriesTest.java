// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.keys;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Refusal;
import io.idempotent.ResultNotStorableException;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Deliveries;
import io.idempotent.jaxrs.fixtures.RightsDesk;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests webhooks that consist of one resource method. Their senders are anonymous, although the rest of the
 * application's API needs authentication.
 */
class DeliveriesTest extends AbstractHttpTest {
    private final String id = UUID.randomUUID().toString();

    private HttpRequest.Builder delivery(String path, int status) {
        return post(server.request("deliveries/" + path).header(Deliveries.ID, id), "text/plain", "" + status);
    }

    private HttpResponse<byte[]> deliver(String path, int status) throws Exception {
        return send(delivery(path, status));
    }

    private HttpResponse<byte[]> signed(String path, String signature) throws Exception {
        return send(delivery(path, 200).header(Deliveries.SIGNATURE, signature));
    }

    @ParameterizedTest
    @CsvSource({
        "durable, 201",
        "durable, 303",
        "durable, 422",
        "volatile, 201",
        "volatile, 422",
        "claimed, 201",
        "claimed, 422",
        "later, 201",
        "stream, 201",
        "word, 200",
        "listed, 400",
        "header, 201",
        "header, 400"
    })
    void redelivery_getsTheFirstResponse_withoutItsCookie(String path, int status) throws Exception {
        HttpResponse<byte[]> first = deliver(path, status);
        HttpResponse<byte[]> second = afterwards(() -> deliver(path, status));

        assertThat(first.statusCode()).isEqualTo(status);
        assertThat(isReplay(first)).isFalse();
        assertThat(first.headers().firstValue("Set-Cookie")).isPresent();
        assertSame(first, second);
        assertThat(isReplay(second)).isTrue();
        assertThat(second.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(effects(id)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"durable", "volatile", "claimed", "later"})
    void responseThatAsksForARedelivery_releasesTheKey(String path) throws Exception {
        for (int status : new int[] {400, 401, 403, 429, 503, 200}) {
            HttpResponse<byte[]> response = deliver(path, status);

            assertThat(response.statusCode()).isEqualTo(status);
            assertThat(isReplay(response)).isFalse();
        }
        assertThat(isReplay(deliver(path, 200))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "map/enum",
                "map/record",
                "map/list",
                "map/nested",
                "map/optional",
                "volatile-map/enum",
                "list-later/record"
            })
    void resultThatCannotBeRestored_isReplayedAsItWasSent(String path) throws Exception {
        HttpResponse<byte[]> first = deliver(path, 200);
        HttpResponse<byte[]> second = afterwards(() -> deliver(path, 200));

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(text(first)).contains("1970-01-01");
        assertSame(first, second);
        assertThat(isReplay(second)).isTrue();
        assertThat(effects(id)).isOne();
    }

    @Test
    void resultThatCannotBeRestored_isGoneForJavaCallers() throws Exception {
        assertThat(deliver("map/enum", 200).statusCode()).isEqualTo(200);

        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> server.bean(Deliveries.class).map(id, "enum"))
                .matches(rejection -> rejection.refusal() == Refusal.ANSWER_GONE);
        assertThat(effects(id)).isOne();
    }

    @Test
    void markNotDone_rollsBack_andSendsTheResponse() throws Exception {
        assertThat(deliver("not-done", 404).statusCode()).isEqualTo(404);
        assertThat(effects(id)).isZero();
        assertThat(deliver("not-done", 200).statusCode()).isEqualTo(200);
        assertThat(effects(id)).isOne();
    }

    @Test
    void methodThatThrows_rollsBack_andReleasesTheKey() throws Exception {
        assertThat(send(delivery("durable", 0).POST(HttpRequest.BodyPublishers.ofString("no number")))
                        .statusCode())
                .isEqualTo(500);
        assertThat(afterwards(() -> deliver("durable", 200)).statusCode()).isEqualTo(200);
        assertThat(effects(id)).isOne();
    }

    @Test
    void deliveryBesideTheFirst_isToldToRetry() throws Exception {
        FutureTask<HttpResponse<byte[]>> first = new FutureTask<>(() -> deliver("held", 200));
        new Thread(first).start();
        try {
            assertThat(Deliveries.ENTERED.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
            assertThat(problem(deliver("held", 200))).isEqualTo("in-progress");
        } finally {
            Deliveries.MAY_LEAVE.release();
        }
        assertSame(first.get(60, TimeUnit.SECONDS), afterwards(() -> deliver("held", 200)));
        assertThat(effects(id)).isOne();
    }

    @Test
    void otherPayload_andMissingId_areRejected() throws Exception {
        deliver("listed", 200);

        assertThat(problem(deliver("listed", 201))).isEqualTo("key-reused");
        assertThat(send(post(server.request("deliveries/durable"), "text/plain", "200"))
                        .statusCode())
                .isEqualTo(400);
        assertThat(effects(id)).isOne();
    }

    @Test
    void operationThatReplaysNothing_stillRejectsDuplicates() throws Exception {
        assertThat(deliver("rejecting", 200).statusCode()).isEqualTo(200);
        assertThat(problem(deliver("rejecting", 200))).isEqualTo("already-done");
    }

    /**
     * RESTEasy turns a resource class without a scope into a CDI bean, so its methods are intercepted. Jersey does not,
     * so the request is rejected.
     */
    @Test
    void resourceWithoutScope_isInterceptedOrRejected() throws Exception {
        try (LogBook log = LogBook.open()) {
            send(post(server.request("alone/by-argument"), "text/plain", id));
            HttpResponse<byte[]> second =
                    afterwards(() -> send(post(server.request("alone/by-argument"), "text/plain", id)));

            if (RunningServer.isOnJersey()) {
                assertThat(problem(second)).isEqualTo("invalid-operation");
                assertThat(log.messages()).anyMatch(line -> line.contains("IDEMPOTENT-186"));
            } else {
                assertThat(isReplay(second)).isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"durable", "claimed"})
    void replay_asksTheAuthorizer(String path) throws Exception {
        deliver(path, 200);

        assertThat(problem(afterwards(() -> send(delivery(path, 200).header(RightsDesk.Authorizer.HEADER, path)))))
                .isEqualTo("not-allowed");
        assertThat(isReplay(deliver(path, 200))).isTrue();
        assertThat(effects(id)).isOne();
    }

    @Test
    void headerKeyOfAGuest_isFoundWithoutACaller_butNotUnderAUser() throws Exception {
        deliver("header", 201);
        IdempotencyRecords records = server.bean(IdempotencyRecords.class);

        assertThat(records.find("delivery-header", Optional.empty(), Optional.empty(), id))
                .isPresent();
        assertThat(records.find("delivery-header", Optional.empty(), Optional.of(""), id))
                .isPresent();
        assertThat(records.find("delivery-header", Optional.empty(), Optional.of("ann"), id))
                .isEmpty();
    }

    @Test
    void replay_needsTheRole() throws Exception {
        send(delivery("clerks", 200).header(TestLogin.HEADER, "ann clerk"));

        assertThat(problem(send(delivery("clerks", 200).header(TestLogin.HEADER, "ann"))))
                .isEqualTo("not-allowed");
        assertThat(isReplay(send(delivery("clerks", 200).header(TestLogin.HEADER, "ann clerk"))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD"})
    void callbackByGet_runsOnce(String firstMethod) throws Exception {
        send(server.request("deliveries?id=" + id).method(firstMethod, HttpRequest.BodyPublishers.noBody()));
        HttpResponse<byte[]> second = afterwards(() -> send(server.request("deliveries?id=" + id)));

        assertThat(isReplay(second)).isTrue();
        assertThat(text(second)).startsWith("{\"id\":");
        assertThat(effects(id)).isOne();
    }

    @Test
    void callFromJava_isReplayedToJava_butNotPastUndeclaredProviders() throws Exception {
        Deliveries bean = server.bean(Deliveries.class);
        bean.word(id, "202");
        Response again = bean.word(id, "200");
        HttpResponse<byte[]> overHttp = deliver("word", 200);

        assertThat(again.getStatus()).isEqualTo(202);
        assertThat(again.getEntity()).isEqualTo("success");
        assertThat(problem(overHttp)).isEqualTo("answer-gone");
        assertThat(effects(id)).isOne();
    }

    @Test
    void callFromJava_whoseEntityNeedsTheRuntime_failsBeforeItCommits() {
        assertThatExceptionOfType(ResultNotStorableException.class)
                .isThrownBy(() -> server.bean(Deliveries.class).durable(id, "200"))
                .withMessageContaining("String or a byte[]");
        assertThat(effects(id)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"durable-signed", "header-signed"})
    void unsignedRequest_takesNoKey(String path) throws Exception {
        assertThat(text(signed(path, "wrong"))).isEqualTo("unsigned");
        HttpResponse<byte[]> real = signed(path, "right");

        assertThat(real.statusCode()).isEqualTo(200);
        assertThat(isReplay(real)).isFalse();
        assertThat(effects(id)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"durable-signed", "header-signed"})
    void unsignedRequest_getsNoReplay(String path) throws Exception {
        HttpResponse<byte[]> first = signed(path, "right");
        HttpResponse<byte[]> forged = signed(path, "wrong");

        assertThat(text(forged)).isEqualTo("unsigned");
        assertThat(isReplay(forged)).isFalse();
        assertSame(first, afterwards(() -> signed(path, "right")));
    }

    @Test
    void wrongSignatureThatTheMethodRejects_takesNoKey() throws Exception {
        assertThat(signed("checking", "wrong").statusCode()).isEqualTo(400);
        assertThat(signed("checking", "right").statusCode()).isEqualTo(200);
        assertThat(effects(id)).isOne();
    }

    @Test
    void badRequestOfAnAuthenticatedCaller_isStored() throws Exception {
        send(delivery("checking", 200).header(TestLogin.HEADER, "ann"));

        assertThat(isReplay(afterwards(() -> send(delivery("checking", 200).header(TestLogin.HEADER, "ann")))))
                .isTrue();
    }

    @Test
    void keyHeaderAndAnonymousAccess_holdForOneOperation() throws Exception {
        HttpResponse<byte[]> usualHeader =
                send(post(server.request("deliveries/header").header("Idempotency-Key", id), "text/plain", "200"));

        assertThat(problem(usualHeader)).isEqualTo("key-missing");
        assertThat(text(usualHeader)).contains(Deliveries.ID);
        assertThat(problem(deliver("bare", 200))).isEqualTo("anonymous");
        assertThat(problem(send(delivery("api", 200).header(TestLogin.HEADER, "ann"))))
                .isEqualTo("key-missing");
    }

    @Test
    void anonymousCaller_getsTokensOnlyForAnOperationThatAllowsIt() throws Exception {
        assertThat(problem(token(""))).isEqualTo("anonymous");
        assertThat(problem(token("?operation=token-user"))).isEqualTo("anonymous");
        String token = text(token("?operation=delivery-token")).replaceAll(".*\"token\":\"([^\"]*).*", "$1");

        assertThat(send(post(server.request("deliveries/token").header(Deliveries.ID, token), "text/plain", "201"))
                        .statusCode())
                .isEqualTo(201);
    }

    private static HttpResponse<byte[]> token(String query) throws Exception {
        return send(server.request("idempotent/token" + query).POST(HttpRequest.BodyPublishers.noBody()));
    }
}
