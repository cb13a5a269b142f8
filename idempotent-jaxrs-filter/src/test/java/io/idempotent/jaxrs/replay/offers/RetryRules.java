// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.fixtures.RightsDesk;
import io.idempotent.jaxrs.replay.offers.Offer.Endpoint;
import io.idempotent.jaxrs.replay.offers.Prices.Cursor;
import io.idempotent.jaxrs.replay.offers.Prices.Declined;
import io.idempotent.jaxrs.replay.offers.Prices.Quote;
import io.idempotent.jaxrs.replay.offers.Prices.Stamped;
import io.idempotent.jaxrs.replay.offers.Prices.Ticket;
import io.idempotent.jaxrs.replay.offers.Prices.WriteOnly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.replay.offers.Caller.CLERK;
import static io.idempotent.jaxrs.replay.offers.Caller.CUSTOMER;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.DECLARED;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.DECLARED_HEADERS;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.ENVELOPE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.HEADERS;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.NONE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.OPAQUE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.HEADER_KEY;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.RESPONSE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.RESULT;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.STAGE;
import static io.idempotent.jaxrs.replay.offers.Offer.GONE;
import static io.idempotent.jaxrs.replay.offers.Offer.QUOTE;
import static io.idempotent.jaxrs.replay.offers.Offer.WITHOUT_COST;
import static io.idempotent.jaxrs.replay.offers.Offer.WITH_COST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** What the first caller's retry gets. */
interface RetryRules {
    static Stream<Arguments> outcomes() {
        return Stream.of(
                outcome(WITH_COST, () -> QUOTE),
                outcome("204", () -> null),
                outcome("202", () -> Response.accepted().build()),
                outcome(
                        "201 x-order=7,8",
                        () -> Response.created(URI.create("orders/7"))
                                .header("X-Order", 7)
                                .header("X-Order", 8)
                                .build()),
                outcome(
                        "200 Gr",
                        () -> Response.ok("Grüße", "text/plain;charset=ISO-8859-1")
                                .build()),
                outcome("200 bytes", () -> "bytes".getBytes(UTF_8)),
                outcome("200 stream", () -> new ByteArrayInputStream("stream".getBytes(UTF_8))),
                outcome(
                        "200 x-columns=cost,price 60,100",
                        () -> Response.ok(QUOTE, "text/csv").build()),
                outcome("200 {\"id\":", Ticket::new),
                outcome("200 {\"stamp\":", Stamped::new),
                outcome("200 {\"row\":\"first\"}", Cursor::new),
                outcome("200 {\"value\":1.0E10}", () -> new WriteOnly(() -> 1e10)),
                outcome("422 {\"cost\":60", () -> {
                    throw new Declined("no");
                }));
    }

    private static Arguments outcome(String start, Supplier<?> method) {
        return Arguments.of(start, method);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("outcomes")
    default void retry_getsTheFirstResponse(String start, Supplier<?> method) {
        for (Offer offer : List.of(
                new Offer(NONE, HEADER_KEY), new Offer(DECLARED_HEADERS, RESPONSE), new Offer(OPAQUE, RESPONSE))) {
            HttpResponse<byte[]> first = offer.returning(method).responseTo(CLERK);
            HttpResponse<byte[]> retry = offer.responseTo(CLERK);

            assertThat(Offer.summary(retry)).isEqualTo(Offer.summary(first)).startsWith(start);
            assertThat(retry.body()).isEqualTo(first.body());
            for (String name : List.of("Content-Type", "Location")) {
                assertThat(retry.headers().allValues(name))
                        .isEqualTo(first.headers().allValues(name));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    default void changeThatDependsOnTheMethod_isInTheRetry(Change change) {
        for (Endpoint endpoint : List.of(HEADER_KEY, RESULT)) {
            Offer offer = new Offer(OPAQUE, endpoint).changedBy(change, Offer::hasJustRun);

            assertThat(List.of(offer.to(CLERK), offer.to(CLERK)))
                    .as("%s", endpoint)
                    .containsOnly(change.response);
        }
    }

    @ParameterizedTest
    @EnumSource
    default void changeOfEveryResponse_isInTheRetryOnce(Change change) {
        Offer offer = new Offer(OPAQUE, RESPONSE).changedBy(change, any -> true);

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly(change.response);
    }

    @Test
    default void headerThatAFilterHasRemoved_staysHidden() {
        Offer offer = new Offer(OPAQUE, HEADER_KEY)
                .returning(() -> Response.accepted().header("X-Cost", 60).build());
        offer.filteredBy((request, response) -> {
            if (offer.hasJustRun()) {
                response.getHeaders().remove("X-Cost");
            }
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly("202");
    }

    @Test
    default void headerThatAFilterDerivesFromTheUnfilteredResult_staysHidden() {
        Offer offer = new Offer(OPAQUE, RESULT);
        offer.filteredBy((request, response) -> {
            Quote quote = (Quote) response.getEntity();
            response.setEntity(QUOTE.withoutCost());
            if (!offer.hasJustRun()) {
                response.getHeaders().add("X-Cost", quote.cost());
            }
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly(WITHOUT_COST);
    }

    @Test
    default void filterOfHeaders_addsOnlyTheSameValuesAgain_andAppendsOnce() {
        Offer offer = new Offer(HEADERS, HEADER_KEY)
                .returning(() -> Response.accepted().header("X-Route", "method").build());

        assertThat(offer.to(CLERK.with("X-Echo", "1"))).isEqualTo("202 x-echo=1 x-route=method,filter");
        assertThat(offer.to(CLERK.with("X-Echo", "1"))).isEqualTo("202 x-echo=1 x-route=method,filter");
        assertThat(offer.to(CLERK.with("X-Echo", "2"))).isEqualTo("202 x-route=method,filter");
    }

    @Test
    default void renewedTokenOfAFilter_isNeitherStoredNorReplayed() {
        String token = UUID.randomUUID().toString();
        Offer offer = new Offer(OPAQUE, HEADER_KEY);
        offer.filteredBy((request, response) -> {
            response.getHeaders().add("X-Renewed-Token", offer.hasJustRun() ? token : "next");
            response.setEntity(Map.of("data", 1));
        });

        assertThat(offer.to(CLERK)).contains(token);
        assertThat(offer.to(CLERK)).isEqualTo("200 {\"data\":1}");
        assertThat(OfferServer.recordsWith(token)).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"HEADER_KEY", "RESPONSE", "RESULT"})
    default void filterThatCastsTheEntity_getsItsClassInAReplay(Endpoint endpoint) {
        Offer offer = new Offer(OPAQUE, endpoint).filteredBy((request, response) -> {
            if (response.getStatus() == 200) {
                response.getHeaders().add("X-Price", ((Quote) response.getEntity()).price());
            }
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK)))
                .containsOnly("200 x-price=100 {\"cost\":60,\"price\":100}");
    }

    @Test
    default void filterThatCastsAnEntityThatCannotBeDeserialized_doesNotFailTheReplay() {
        Offer offer = new Offer(OPAQUE, RESPONSE).returning(() -> new WriteOnly(() -> 7));
        offer.filteredBy((request, response) -> {
            if (response.getStatus() == 200) {
                response.setEntity(Map.of("data", ((WriteOnly) response.getEntity()).value));
            }
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly("200 {\"data\":7}");
    }

    @Test
    default void contentDigestOfAFilter_isReplayed() {
        Offer offer = new Offer(OPAQUE, HEADER_KEY);
        offer.filteredBy((request, response) ->
                response.getHeaders().putSingle("Content-Digest", offer.hasJustRun() ? "first" : "second"));

        assertThat(offer.to(CLERK)).contains("content-digest=first").isEqualTo(offer.to(CLERK));
    }

    @Test
    @DisabledIf(
            value = "io.idempotent.jaxrs.fixtures.RunningServer#isOnJersey",
            disabledReason = "Grizzly sends at most 100")
    default void moreThanAHundredHeaders_areReplayed() {
        Response.ResponseBuilder response = Response.ok("1");
        IntStream.range(0, 70).forEach(i -> response.header("X-" + i, i).header("X-Item", i));
        Offer offer = new Offer(HEADERS, HEADER_KEY).returning(response::build);

        assertThat(offer.to(CLERK)).contains("x-69=69", ",68,69").isEqualTo(offer.to(CLERK));
    }

    @Test
    default void cookieOfTheMethod_isRejected() {
        Offer offer = new Offer(NONE, RESPONSE)
                .returning(() -> Response.ok().header("Set-Cookie", "login=1").build());

        assertThat(offer.responseTo(CLERK).statusCode()).isEqualTo(500);
    }

    /** Open Liberty throws like this if the reply to a commit is lost. */
    @ParameterizedTest
    @CsvSource({"HEADER_KEY, 500", "RESPONSE, 500", "RESPONSE, 503"})
    default void containersErrorAfterTheCommit_doesNotReplaceTheResult(Endpoint endpoint, int status) {
        Offer offer = new Offer(NONE, endpoint).throwingAfterCommit(failure(status));

        assertThat(offer.to(CLERK)).isEqualTo(status + " failed");
        assertThat(offer.to(CLERK)).isEqualTo(WITH_COST);
    }

    @Test
    default void containersErrorAfterTheCommit_doesNotReplaceANullResult() {
        Offer offer = new Offer(NONE, HEADER_KEY).returning(() -> null).throwingAfterCommit(failure(500));

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("500 failed", "204");
    }

    @Test
    default void interceptorsRejectionAfterTheCommit_isReplayed() {
        Offer offer = new Offer(NONE, HEADER_KEY).throwingAfterCommit(failure(404));

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly("404 failed");
    }

    @Test
    default void clientErrorOfTheMethod_isReplayedAsItWasSent() {
        Offer offer = new Offer(OPAQUE, RESPONSE)
                .returning(() -> Response.status(402).entity(QUOTE).build())
                .changedBy(Change.ENTITY, Offer::hasJustRun);

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly("402 {\"price\":100}");
    }

    static WebApplicationException failure(int status) {
        return new WebApplicationException(
                Response.status(status).entity("failed").build());
    }

    @Test
    default void responseThatIsTooLargeAfterTheFilters_isGone_andItsDraftIsNotShown() {
        String large = "x".repeat(OfferServer.MAX_BODY + 1);
        Offer offer = new Offer(OPAQUE, HEADER_KEY);
        offer.filteredBy((request, response) -> {
            if (offer.hasJustRun()) {
                response.setEntity(large);
            }
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("200 " + large, GONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    default void body_isStoredUpToTheLimit(int excess) {
        String element = "x".repeat(OfferServer.MAX_BODY - 4 + excess);
        String json = "[\"" + element + "\"]";
        for (Object entity : List.of(json, List.of(element))) {
            Offer offer = new Offer(NONE, RESPONSE).returning(() -> entity).unsent();

            assertThat(offer.to(CLERK)).isEqualTo("200 " + json);
            assertThat(offer.to(CLERK)).isEqualTo(excess == 0 ? "200 " + json : GONE);
        }
    }

    /** The annotations can choose a view, which a draft would lack. */
    @Test
    default void unsentResponseWithEntityAnnotations_isGone() {
        Offer offer = new Offer(NONE, RESPONSE)
                .returning(() -> Response.ok()
                        .entity(QUOTE, Quote.class.getAnnotations())
                        .build())
                .unsent();

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly(WITH_COST, GONE);
    }

    @Test
    default void unsentResponseThatCannotBeDeserialized_isGone_becauseAFilterMayNeedItsClass() {
        Offer offer = new Offer(DECLARED, RESPONSE)
                .returning(() -> new WriteOnly(() -> 60))
                .unsent();

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("200 {\"value\":60}", GONE);
    }

    /** Returns an unsent offer that cannot be deserialized, behind a filter that has left an earlier response alone. */
    static Offer unsentBehindAnEnvelope() {
        Supplier<?> method = () -> new WriteOnly(() -> 7);
        assertThat(new Offer(ENVELOPE, HEADER_KEY).returning(method).to(CLERK)).isEqualTo("200 {\"value\":7}");
        Offer offer = new Offer(ENVELOPE, HEADER_KEY).returning(method).unsent();
        offer.to(CUSTOMER);
        return offer;
    }

    @Test
    default void errorResponseAfterAFilterThrew_isNotStored() {
        Offer offer = new Offer(DECLARED, HEADER_KEY).returning(() -> "done");
        offer.filteredBy((request, response) -> {
            if (offer.hasJustRun() && response.getStatus() == 200) {
                throw failure(404);
            }
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("404 failed", "200 done");
    }

    @Test
    default void asynchronousResponse_isReplayedAsItWasSent() {
        Offer offer = new Offer(OPAQUE, STAGE).changedBy(Change.ENTITY, Offer::hasJustRun);

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly(WITHOUT_COST);
    }

    @ParameterizedTest
    @CsvSource({"HEADER_KEY, headerKey", "RESPONSE, response", "RESULT, result"})
    default void callerWhomTheAuthorizerRejects_getsNoReplay(Endpoint endpoint, String method) {
        Offer offer = new Offer(NONE, endpoint);
        offer.to(CLERK);

        assertThat(offer.to(CLERK.with(RightsDesk.Authorizer.HEADER, method))).isEqualTo("not-allowed");
        assertThat(offer.to(CLERK)).isEqualTo(WITH_COST);
    }

    @Test
    default void bodyBehindAWrapperThatLeavesTheStreamOpen_isReplayed() {
        Offer offer = new Offer(OPAQUE, HEADER_KEY).returning(() -> "done").interceptedBy(context -> {
            context.setOutputStream(new BufferedOutputStream(context.getOutputStream()) {
                @Override
                public void close() throws IOException {
                    flush();
                }
            });
            context.proceed();
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly("200 done");
    }
}
