// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.util.List;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.jaxrs.replay.offers.Offer.Behind;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.idempotent.jaxrs.replay.offers.Caller.CLERK;
import static io.idempotent.jaxrs.replay.offers.Caller.CUSTOMER;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.BY_ROLE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.NONE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.OPAQUE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.RESPONSE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.RESULT;
import static io.idempotent.jaxrs.replay.offers.Offer.GONE;
import static io.idempotent.jaxrs.replay.offers.Offer.QUOTE;
import static io.idempotent.jaxrs.replay.offers.Offer.WITHOUT_COST;
import static io.idempotent.jaxrs.replay.offers.Offer.WITH_COST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Java code shares a key with requests. No filter runs for its calls. */
interface JavaCallerRules {
    @Test
    default void javaCaller_doesNotGetWhatAFilterHidFromTheClient() {
        Offer offer = new Offer(BY_ROLE, RESPONSE);

        assertThat(List.of(offer.to(CUSTOMER), offer.to(CUSTOMER))).containsOnly(WITHOUT_COST);
        assertThat(new String((byte[]) offer.responseToJava().getEntity(), UTF_8))
                .isEqualTo("{\"price\":100}");
    }

    @Test
    default void javaCaller_doesNotGetTheResultBehindAnOpaqueFilter() {
        Offer offer = new Offer(OPAQUE, RESULT).changedBy(Change.ENTITY, Offer::hasJustRun);

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly(WITHOUT_COST);
        assertGone(offer::resultToJava);
    }

    @ParameterizedTest
    @CsvSource({"BY_ROLE, ann staff", "DECLARED, cy"})
    default void javaCaller_getsTheResponse_ifNothingWasHiddenOrTheFilterIsDeclared(Behind behind, String user) {
        Offer offer = new Offer(behind, RESPONSE).changedBy(Change.ENTITY, Offer::isForCustomer);
        assertThat(offer.to(Caller.user(user))).isEqualTo(offer.to(Caller.user(user)));

        Response replay = offer.responseToJava();

        assertThat(replay.getStatus() + " " + new String((byte[]) replay.getEntity(), UTF_8))
                .isEqualTo(WITH_COST);
        assertThat(replay.getMediaType()).isEqualTo(MediaType.APPLICATION_JSON_TYPE);
    }

    @ParameterizedTest
    @CsvSource({"DECLARED, true", "BY_ROLE, false"})
    default void resultOfAJavaCall_isFilteredForARequest_onlyByADeclaredFilter(Behind behind, boolean isReplayed) {
        Offer offer = new Offer(behind, RESULT).changedBy(Change.ENTITY, Offer::isForCustomer);

        assertThat(offer.resultToJava()).isEqualTo(QUOTE);
        assertThat(offer.to(CUSTOMER)).isEqualTo(isReplayed ? WITHOUT_COST : GONE);
    }

    @Test
    default void responseOfAJavaCall_isReplayedToJavaAndToARequest() {
        Offer offer = new Offer(NONE, RESPONSE).returning(() -> "done");
        offer.responseToJava();

        assertThat(offer.responseToJava().getEntity()).isEqualTo("done");
        assertThat(offer.to(CLERK)).isEqualTo("200 done");
    }

    static void assertGone(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        IdempotencyException.class,
                        gone -> assertThat(gone.refusal()).isEqualTo(Refusal.ANSWER_GONE));
    }
}
