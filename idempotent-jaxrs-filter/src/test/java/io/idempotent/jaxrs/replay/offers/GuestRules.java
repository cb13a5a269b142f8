// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response;

import io.idempotent.it.hidden.Wire;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.replay.offers.Offer.Endpoint;
import io.idempotent.jaxrs.replay.offers.Prices.Cursor;
import io.idempotent.jaxrs.replay.offers.Prices.Declined;
import io.idempotent.jaxrs.replay.offers.Prices.Estimate;
import io.idempotent.jaxrs.replay.offers.Prices.NumberedEstimate;
import io.idempotent.jaxrs.replay.offers.Prices.Page;
import io.idempotent.jaxrs.replay.offers.Prices.ReadOnly;
import io.idempotent.jaxrs.replay.offers.Prices.Stamped;
import io.idempotent.jaxrs.replay.offers.Prices.Ticket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.replay.offers.Caller.CLERK;
import static io.idempotent.jaxrs.replay.offers.Caller.GUEST;
import static io.idempotent.jaxrs.replay.offers.Caller.STAFF_GUEST;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.BY_ROLE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.HEADERS;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.NONE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.OPAQUE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.ALLOWING_GUESTS;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.ESTIMATE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.RESPONSE;
import static io.idempotent.jaxrs.replay.offers.Offer.GONE;
import static io.idempotent.jaxrs.replay.offers.Offer.QUOTE;
import static io.idempotent.jaxrs.replay.offers.Offer.WITHOUT_COST;
import static io.idempotent.jaxrs.replay.offers.Offer.WITH_COST;
import static org.assertj.core.api.Assertions.assertThat;

/** Which anonymous requests with one key count as the same caller, if the settings allow guests. */
interface GuestRules {
    static Stream<Arguments> strangers() {
        return Stream.of(
                Arguments.of(new Caller("?api_key=staff", Map.of()), new Caller("?api_key=other", Map.of())),
                Arguments.of(STAFF_GUEST, GUEST.with("X-Api-Key", "other")),
                Arguments.of(Caller.user(TestLogin.NAMELESS + " staff"), Caller.user(TestLogin.NAMELESS)),
                Arguments.of(CLERK, GUEST));
    }

    @ParameterizedTest
    @MethodSource("strangers")
    default void stranger_doesNotGetWhatAFilterHidesFromThem(Caller first, Caller stranger) {
        Offer offer = new Offer(BY_ROLE, RESPONSE);

        assertThat(List.of(offer.to(first), offer.to(stranger), offer.to(first)))
                .containsExactly(WITH_COST, GONE, WITH_COST);
    }

    @Test
    default void stranger_isRecognizedByAHeaderThatARequestFilterRemoves() {
        stranger_doesNotGetWhatAFilterHidesFromThem(GUEST.with("X-Secret", "staff"), GUEST.with("X-Secret", "other"));
    }

    @Test
    default void stranger_doesNotGetWhatAWriterMapperOrGetterHidesFromThem() {
        for (Offer offer : List.of(
                new Offer(NONE, RESPONSE)
                        .returning(() -> Response.ok(QUOTE, "text/csv").build()),
                new Offer(NONE, RESPONSE).throwing(new Declined("no")),
                new Offer(NONE, RESPONSE).returning(NumberedEstimate::new),
                new Offer(NONE, RESPONSE).returning(() -> Estimate.costing(60)),
                new Offer(NONE, ESTIMATE).returning(() -> Estimate.costing(60)))) {
            assertThat(Wire.body(offer.responseTo(STAFF_GUEST)))
                    .contains("60")
                    .isEqualTo(Wire.body(offer.responseTo(STAFF_GUEST)));
            assertThat(offer.to(GUEST)).isEqualTo(GONE);
        }
    }

    @Test
    default void retry_getsTheHeaderThatAWriterHasSet() {
        Offer offer = new Offer(NONE, RESPONSE)
                .returning(() -> Response.ok(QUOTE, "text/csv").build());

        assertThat(List.of(offer.to(GUEST), offer.to(GUEST))).containsOnly("200 x-columns=cost,price ,100");
    }

    @Test
    default void stranger_doesNotGetTheHeadersThatAFilterHidesFromThem() {
        Offer offer = new Offer(HEADERS, RESPONSE)
                .returning(() -> Response.accepted()
                        .header("X-Cost", 60)
                        .header("X-Supplier", "mill")
                        .header("X-Route", "method")
                        .build());

        assertThat(offer.to(STAFF_GUEST)).isEqualTo("202 x-cost=60 x-route=method,filter x-supplier=mill");
        assertThat(offer.to(GUEST)).isEqualTo(GONE);
    }

    @Test
    default void retryWithOtherHeaders_getsTheResponse_ifAllProvidersAreDeclared() {
        for (Supplier<?> method : List.<Supplier<?>>of(() -> Offer.QUOTE, () -> "text", () -> Map.of("id", "7"))) {
            Offer offer = new Offer(Offer.Behind.DECLARED_HEADERS, RESPONSE).returning(method);

            assertThat(offer.to(GUEST)).startsWith("200").isEqualTo(offer.to(GUEST.with("X-Hop", "2")));
        }
    }

    @Test
    default void retryWithOtherHeaders_getsAnyEntity_ifTheMethodAllowsGuests() {
        for (Supplier<?> method :
                List.<Supplier<?>>of(Ticket::new, Stamped::new, Cursor::new, ReadOnly::saved, Page::new)) {
            Offer offer = new Offer(OPAQUE, ALLOWING_GUESTS).returning(method);

            assertThat(offer.to(GUEST)).startsWith("200").isEqualTo(offer.to(GUEST.with("X-Hop", "2")));
        }
    }

    @ParameterizedTest
    @CsvSource({"HEADER_KEY, true", "ALLOWING_GUESTS, true", "RESPONSE, false"})
    default void retryWithOtherHeaders_behindAFilter_needsAHeaderKeyOrADeclaration(
            Endpoint endpoint, boolean isReplayed) {
        Offer offer = new Offer(OPAQUE, endpoint).changedBy(Change.ENTITY, Offer::hasJustRun);

        assertThat(List.of(offer.to(GUEST), offer.to(GUEST))).containsOnly(WITHOUT_COST);
        assertThat(offer.to(GUEST.with("X-Hop", "2"))).isEqualTo(isReplayed ? WITHOUT_COST : GONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", TestLogin.NAMELESS, TestLogin.UNREADABLE})
    default void authenticatedUser_isNeverOneOfTheGuests(String name) {
        Offer offer = new Offer(OPAQUE, ALLOWING_GUESTS).changedBy(Change.ENTITY, Offer::isForCustomer);

        assertThat(List.of(offer.to(Caller.user(name + " staff")), offer.to(GUEST)))
                .containsExactly(WITH_COST, Offer.NOT_ALLOWED);
    }
}
