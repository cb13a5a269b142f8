// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.fixtures.RightsDesk;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.replay.offers.Offer.Behind;
import io.idempotent.jaxrs.replay.offers.Offer.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.replay.offers.Caller.CLERK;
import static io.idempotent.jaxrs.replay.offers.Caller.COLLEAGUE;
import static io.idempotent.jaxrs.replay.offers.Caller.GUEST;
import static io.idempotent.jaxrs.replay.offers.Offer.NOT_ALLOWED;
import static io.idempotent.jaxrs.replay.offers.Offer.WITH_COST;
import static org.assertj.core.api.Assertions.assertThat;

/** Without {@code shared}, a response goes back only to its caller. Every request asserts that the method ran once. */
interface CallerRules {
    @ParameterizedTest
    @CsvSource({"NONE, PRIVATE", "NONE, PRIVATE_RESULT", "OPAQUE, PRIVATE", "OPAQUE, PRIVATE_RESULT"})
    default void anotherUserOrAGuest_isRejected(Behind behind, Endpoint endpoint) {
        assertOnlyFor(CLERK, new Offer(behind, endpoint), WITH_COST, COLLEAGUE, GUEST);
    }

    @Test
    default void anotherUser_isRejected_alsoIfTheResponseWasNeverSent() {
        assertOnlyFor(CLERK, new Offer(Behind.NONE, Endpoint.PRIVATE).unsent(), WITH_COST, COLLEAGUE);
    }

    @Test
    default void userWithAnotherToken_isTheSameCaller() {
        Offer offer = new Offer(Behind.OPAQUE, Endpoint.PRIVATE);

        assertThat(List.of(offer.to(bearer(CLERK, "old")), offer.to(bearer(CLERK, "new"))))
                .containsOnly(WITH_COST);
    }

    @Test
    default void replayedException_belongsToItsCaller() {
        Offer offer = new Offer(Behind.NONE, Endpoint.PRIVATE).throwing(new Prices.Declined("no"));

        assertOnlyFor(CLERK, offer, "422 {\"cost\":60,\"price\":100}", COLLEAGUE);
    }

    @Test
    default void locationWithoutABody_belongsToItsCaller() {
        Offer offer = new Offer(Behind.NONE, Endpoint.PRIVATE)
                .returning(() -> Response.created(URI.create("orders/7")).build());

        assertOnlyFor(CLERK, offer, "201", COLLEAGUE);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "OPAQUE"})
    default void statusWithoutABody_goesToEveryCaller(Behind behind) {
        Offer nothing = new Offer(behind, Endpoint.PRIVATE_VOID);
        Offer status = new Offer(behind, Endpoint.PRIVATE)
                .returning(() -> Response.accepted().build());

        assertThat(List.of(nothing.to(CLERK), nothing.to(COLLEAGUE), nothing.to(GUEST)))
                .containsOnly("204");
        assertThat(List.of(status.to(CLERK), status.to(COLLEAGUE), status.to(GUEST)))
                .containsOnly("202");
    }

    /** The application checks the token itself, so the server knows no user. */
    @ParameterizedTest
    @EnumSource(names = {"PRIVATE", "PRIVATE_RESULT"})
    default void credentialWithoutAPrincipal_namesTheCaller(Endpoint endpoint) {
        Offer offer = new Offer(Behind.OPAQUE, endpoint);

        assertOnlyFor(bearer(GUEST, "ann"), offer, WITH_COST, bearer(GUEST, "bob"), GUEST);
        assertThat(offer.to(bearer(GUEST, "ann").with("X-Hop", "2"))).isEqualTo(WITH_COST);
    }

    @Test
    default void basicLogin_namesTheCallerWithoutItsPassword() {
        Offer offer = new Offer(Behind.NONE, Endpoint.PRIVATE);

        assertOnlyFor(basic("ann:tea"), offer, WITH_COST, basic("bob:tea"));
        assertOnlyFor(basic(":key1"), new Offer(Behind.NONE, Endpoint.PRIVATE), WITH_COST, basic(":key2"));
    }

    @Test
    default void apiKeysAsThePasswordsOfOneUser_areKeptApart_butAShortPasswordIsNotCompared() {
        Offer offer = new Offer(Behind.NONE, Endpoint.PRIVATE);
        assertOnlyFor(basic("api:" + "1".repeat(20)), offer, WITH_COST, basic("api:" + "2".repeat(20)));

        Offer ofAnn = new Offer(Behind.NONE, Endpoint.PRIVATE);
        ofAnn.to(basic("ann:" + "1".repeat(19)));
        assertThat(ofAnn.to(basic("ann:" + "2".repeat(19)))).isEqualTo(WITH_COST);
    }

    @ParameterizedTest
    @ValueSource(strings = {TestLogin.NAMELESS, TestLogin.UNREADABLE})
    default void usersWithoutAName_areKeptApart(String name) {
        Caller first = Caller.user(name).with("Cookie", "session=1");

        assertOnlyFor(first, new Offer(Behind.NONE, Endpoint.PRIVATE), WITH_COST, first.with("Cookie", "session=2"));
    }

    @Test
    default void authorizerThatAllowsEveryone_sharesNothing() {
        Offer offer = new Offer(Behind.NONE, Endpoint.PRIVATE);
        offer.to(CLERK);

        assertThat(offer.to(COLLEAGUE.with(RightsDesk.Authorizer.HEADER, "another method")))
                .isEqualTo(NOT_ALLOWED);
    }

    private static void assertOnlyFor(Caller first, Offer offer, String response, Caller... others) {
        assertThat(offer.to(first)).as("first request").isEqualTo(response);
        assertThat(List.of(others)).map(offer::to).containsOnly(NOT_ALLOWED);
        assertThat(offer.to(first)).as("retry").isEqualTo(response);
    }

    private static Caller bearer(Caller caller, String token) {
        return caller.with("Authorization", "Bearer " + token);
    }

    private static Caller basic(String login) {
        return GUEST.with(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }
}
