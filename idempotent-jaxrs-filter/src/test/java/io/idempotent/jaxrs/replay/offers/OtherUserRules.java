// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.util.List;
import java.util.Map;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.replay.offers.Offer.Behind;
import io.idempotent.jaxrs.replay.offers.Offer.Endpoint;
import io.idempotent.jaxrs.replay.offers.Prices.Bid;
import io.idempotent.jaxrs.replay.offers.Prices.DeclaredEstimate;
import io.idempotent.jaxrs.replay.offers.Prices.DeclaredStamp;
import io.idempotent.jaxrs.replay.offers.Prices.Declined;
import io.idempotent.jaxrs.replay.offers.Prices.Estimate;
import io.idempotent.jaxrs.replay.offers.Prices.NumberedEstimate;
import io.idempotent.jaxrs.replay.offers.Prices.OpaqueEstimate;
import io.idempotent.jaxrs.replay.offers.Prices.Quote;
import io.idempotent.jaxrs.replay.offers.Prices.WriteOnly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.jaxrs.replay.offers.Caller.CLERK;
import static io.idempotent.jaxrs.replay.offers.Caller.COLLEAGUE;
import static io.idempotent.jaxrs.replay.offers.Caller.CUSTOMER;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.BY_ROLE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.DECLARED;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.DECLARED_HEADERS;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.HEADERS;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.NONE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.OPAQUE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.ESTIMATE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.RESPONSE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.RESULT;
import static io.idempotent.jaxrs.replay.offers.Offer.GONE;
import static io.idempotent.jaxrs.replay.offers.Offer.QUOTE;
import static io.idempotent.jaxrs.replay.offers.Offer.WITHOUT_COST;
import static io.idempotent.jaxrs.replay.offers.Offer.WITH_COST;
import static org.assertj.core.api.Assertions.assertThat;

/** Under {@code shared}, another user with the same key gets no more than the providers would show to that user. */
interface OtherUserRules {
    @ParameterizedTest
    @EnumSource(names = "NO_ENTITY", mode = EnumSource.Mode.EXCLUDE)
    default void responseBehindAnUndeclaredProvider_isOnlyForItsCaller(Change change) {
        for (Endpoint endpoint : List.of(RESPONSE, RESULT)) {
            Offer offer = new Offer(OPAQUE, endpoint).changedBy(change, Offer::isForCustomer);

            assertThat(List.of(offer.to(CUSTOMER), offer.to(Caller.user("di")), offer.to(CLERK), offer.to(CUSTOMER)))
                    .as("%s", endpoint)
                    .containsExactly(change.response, GONE, GONE, change.response);
        }
    }

    @ParameterizedTest
    @EnumSource
    default void otherUser_doesNotGetWhatAProviderWouldChangeForThem(Change change) {
        Offer offer = new Offer(OPAQUE, RESPONSE).changedBy(change, Offer::isForCustomer);

        assertThat(List.of(offer.to(CLERK), offer.to(CUSTOMER))).containsExactly(WITH_COST, GONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESPONSE", "RESULT"})
    default void undeclaredFilterThatSeemsRepeatable_sharesNothing(Endpoint endpoint) {
        assertOnlyTheFirstCallerGets(WITH_COST, new Offer(BY_ROLE, endpoint));
    }

    @Test
    default void headersOfTheMethod_areNotSharedBehindAnUndeclaredFilter() {
        assertOnlyTheFirstCallerGets(
                "202 x-cost=60",
                new Offer(HEADERS, RESPONSE)
                        .returning(
                                () -> Response.accepted().header("X-Cost", 60).build()));
    }

    @ParameterizedTest
    @EnumSource(names = {"RESPONSE", "RESULT"})
    default void headerOfAFilter_isLeftOutIfItDiffers_alsoWithoutAResult(Endpoint endpoint) {
        Offer offer = new Offer(OPAQUE, endpoint).returning(() -> null);
        offer.filteredBy(
                (request, response) -> response.getHeaders().add("X-Cost", offer.hasJustRun() ? "masked" : "60"));

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("204 x-cost=masked", "204");
        assertThat(offer.to(COLLEAGUE)).isEqualTo("204");
    }

    @ParameterizedTest
    @CsvSource({"NONE, RESPONSE", "NONE, ESTIMATE", "DECLARED_HEADERS, RESPONSE", "DECLARED_HEADERS, ESTIMATE"})
    default void undeclaredGetter_isCompared(Behind behind, Endpoint endpoint) {
        assertOnlyTheStaffGets(WITH_COST, new Offer(behind, endpoint).returning(() -> Estimate.costing(60)));
    }

    @Test
    default void declaredFilter_runsForTheOtherUser_ifTheUndeclaredGettersReturnTheSame() {
        Offer offer = new Offer(DECLARED_HEADERS, ESTIMATE).returning(() -> Estimate.costing(60));
        offer.to(CLERK);

        assertThat(offer.to(COLLEAGUE.with("X-Echo", "1"))).isEqualTo("200 x-echo=1 {\"cost\":60,\"price\":100}");
    }

    @Test
    default void getterThatDependsOnTheMethod_showsNothingMore() {
        Offer offer = new Offer(NONE, RESPONSE).returning(OpaqueEstimate::new);

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly(WITHOUT_COST);
        assertThat(offer.to(COLLEAGUE)).isEqualTo(GONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESPONSE", "RESULT"})
    default void exceptionOfAnUndeclaredMapper_isNotShared(Endpoint endpoint) {
        assertOnlyTheFirstCallerGets(
                "422 {\"cost\":60,\"price\":100}", new Offer(NONE, endpoint).throwing(new Declined("no")));
    }

    @Test
    default void exceptionWithAListedStatus_isNotSharedBehindAnUndeclaredFilter() {
        Offer offer = new Offer(BY_ROLE, RESPONSE)
                .throwing(new WebApplicationException(
                        Response.status(402).header("X-Order", 7).entity(QUOTE).build()));

        assertOnlyTheFirstCallerGets("402 x-order=7 {\"cost\":60,\"price\":100}", offer);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESPONSE", "RESULT"})
    default void declaredFilter_runsForEachUser(Endpoint endpoint) {
        Offer offer = new Offer(DECLARED, endpoint).changedBy(Change.ENTITY, Offer::isForCustomer);

        assertThat(List.of(offer.to(CLERK), offer.to(CUSTOMER), offer.to(CLERK)))
                .containsExactly(WITH_COST, WITHOUT_COST, WITH_COST);
    }

    @Test
    default void declaredFilter_getsTheElementsOfAListInTheirClass() {
        for (Object list : List.of(List.of(QUOTE), new GenericEntity<List<Quote>>(List.of(QUOTE)) {})) {
            Offer offer =
                    new Offer(DECLARED, RESPONSE).returning(() -> list).changedBy(Change.ENTITY, Offer::isForCustomer);

            assertThat(offer.to(CLERK)).contains("cost");
            assertThat(offer.to(CUSTOMER)).isEqualTo("200 [{\"price\":100}]");
        }
    }

    @Test
    default void declaredGetter_runsForEachUser() {
        Offer offer = new Offer(NONE, RESPONSE).returning(DeclaredEstimate::new);

        assertThat(List.of(offer.to(CLERK), offer.to(CUSTOMER), offer.to(CLERK)))
                .containsExactly(WITH_COST, WITHOUT_COST, WITH_COST);
    }

    @Test
    default void responseThatCannotBeRebuilt_isOnlyForItsCaller() {
        for (Offer offer : List.of(
                new Offer(NONE, RESPONSE)
                        .returning(() -> Response.ok(QUOTE, "text/csv").build()),
                new Offer(NONE, RESPONSE).returning(NumberedEstimate::new),
                new Offer(NONE, RESPONSE).returning(() -> new WriteOnly(() -> Estimate.costing(60))),
                new Offer(DECLARED, RESPONSE).returning(() -> Map.of("first", QUOTE)))) {
            assertThat(offer.to(CLERK)).contains("60").isEqualTo(offer.to(CLERK));
            assertThat(offer.to(CUSTOMER)).isEqualTo(GONE);
        }
    }

    @Test
    default void valueThatACopyMakesUp_isGone_ifAFilterNeedsTheCopy() {
        Offer offer = new Offer(DECLARED, RESPONSE).returning(DeclaredStamp::new);

        assertThat(offer.to(CLERK)).startsWith("200");
        assertThat(offer.to(COLLEAGUE)).isEqualTo(GONE);
    }

    @Test
    default void copyThatHidesMore_isNotReplacedByTheSentBody() {
        Offer offer = new Offer(DECLARED_HEADERS, RESPONSE).returning(() -> Bid.costing(60));

        assertThat(List.of(offer.to(CLERK), offer.to(CUSTOMER))).containsExactly(WITH_COST, WITHOUT_COST);
    }

    private static void assertOnlyTheStaffGets(String response, Offer offer) {
        assertThat(offer.to(CLERK)).as("first request").isEqualTo(response);
        assertThat(offer.to(CUSTOMER)).as("customer").isEqualTo(GONE);
        assertThat(offer.to(COLLEAGUE)).as("colleague").isEqualTo(response);
        assertThat(offer.to(CLERK)).as("retry").isEqualTo(response);
    }

    private static void assertOnlyTheFirstCallerGets(String response, Offer offer) {
        assertThat(List.of(offer.to(CLERK), offer.to(CUSTOMER), offer.to(COLLEAGUE), offer.to(CLERK)))
                .containsExactly(response, GONE, GONE, response);
    }
}
