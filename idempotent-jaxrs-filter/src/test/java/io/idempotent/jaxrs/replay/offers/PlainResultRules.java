// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.idempotent.jaxrs.replay.offers.Offer.Behind;
import io.idempotent.jaxrs.replay.offers.Offer.Endpoint;
import io.idempotent.jaxrs.replay.offers.Prices.Articles;
import io.idempotent.jaxrs.replay.offers.Prices.Estimate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.jaxrs.replay.offers.Caller.CLERK;
import static io.idempotent.jaxrs.replay.offers.Caller.CUSTOMER;
import static io.idempotent.jaxrs.replay.offers.Caller.GUEST;
import static io.idempotent.jaxrs.replay.offers.Offer.GONE;
import static io.idempotent.jaxrs.replay.offers.Offer.WITH_COST;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The rules for an undeclared result under a key expression, whose commit also stores its response. An unsent offer has
 * the record that a crash after the commit would leave.
 */
interface PlainResultRules {
    String UNSORTED = "{\"names\":[\"z\",\"a\",\"m\"]}";

    private static Offer articles(Behind behind, String... names) {
        return new Offer(behind, Endpoint.PLAIN).returning(() -> new Articles(new LinkedHashSet<>(List.of(names))));
    }

    private static Offer unsorted(Behind behind) {
        return articles(behind, "z", "a", "m");
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "DECLARED_HEADERS"})
    default void plainResult_isReplayedByteForByte_alsoAfterACrash(Behind behind) {
        for (Caller caller : List.of(CLERK, GUEST)) {
            for (Offer offer : List.of(unsorted(behind), unsorted(behind).unsent())) {
                assertThat(List.of(offer.to(caller), offer.to(caller.with("X-Hop", "2"))))
                        .containsOnly("200 " + UNSORTED);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "DECLARED_HEADERS"})
    default void draft_isGone_ifItsProvidersCannotGetItsEntity(Behind behind) {
        Offer offer = articles(behind, Articles.OUTDATED).unsent();

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("200 {\"names\":[\"outdated\"]}", GONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "DECLARED_HEADERS"})
    default void draft_showsAnotherCallerNothingThatAGetterHides(Behind behind) {
        Offer offer = new Offer(behind, Endpoint.COSTING)
                .returning(() -> new Prices.Costing(60, 100))
                .unsent();

        assertThat(List.of(offer.to(CLERK), offer.to(CUSTOMER), offer.to(GUEST), offer.to(Caller.COLLEAGUE)))
                .containsExactly(WITH_COST, GONE, GONE, WITH_COST);
    }

    @Test
    default void javaBean_isReplayedAfterACrash() {
        Offer offer = new Offer(Behind.NONE, Endpoint.ESTIMATE)
                .returning(() -> Estimate.costing(60))
                .unsent();

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly(WITH_COST);
    }

    /** A replay cannot tell whether a declared provider has changed such a result. */
    @Test
    default void resultWithANewValueEachTime_isReplayedOnlyIfItWasSent() {
        Offer sent = new Offer(Behind.NONE, Endpoint.TENDER).returning(() -> new Prices.Tender(List.of()));
        Offer unsent = new Offer(Behind.NONE, Endpoint.TENDER)
                .returning(() -> new Prices.Tender(List.of()))
                .unsent();

        assertThat(sent.to(CLERK)).containsIgnoringCase("stamp").isEqualTo(sent.to(CLERK));
        assertThat(unsent.to(CLERK)).startsWith("200");
        assertThat(unsent.to(CLERK)).isEqualTo(GONE);
    }

    @Test
    default void draft_passesADeclaredFilterAgain() {
        Offer offer = unsorted(Behind.DECLARED_HEADERS).unsent();
        Caller creating = CLERK.with("X-Created", "true");

        assertThat(List.of(offer.to(creating), offer.to(creating))).containsOnly("201 " + UNSORTED);
    }

    @Test
    default void draft_doesNotUndoAChangeOfTheResultAfterTheCommit() {
        for (Offer offer : List.of(articles(Behind.NONE, "secret"), unsorted(Behind.NONE))) {
            offer.changingItsResult(any -> new Articles(Set.of())).unsent();

            assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly("200 {\"names\":[]}");
        }
    }

    @Test
    default void draft_doesNotReplaceARejectionAfterTheCommit() {
        Offer offer = unsorted(Behind.NONE).changingItsResult(any -> {
            throw RetryRules.failure(500);
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsOnly("500 failed");
    }

    @Test
    default void draft_survivesAnErrorOfTheContainerAfterTheCommit() {
        Offer offer = unsorted(Behind.NONE).throwingAfterCommit(RetryRules.failure(500));

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("500 failed", "200 " + UNSORTED);
    }

    @ParameterizedTest
    @EnumSource(names = {"HEADERS", "OPAQUE"})
    default void plainResult_hasNoDraft_ifAProviderIsUndeclared(Behind behind) {
        Offer offer = unsorted(behind).unsent();

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("200 " + UNSORTED, GONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"GUARDED", "GUARDED_HEADER_KEY"})
    default void resultThatAnOuterInterceptorWithholds_reachesNoRetry(Endpoint endpoint) {
        Offer secret = new Offer(Behind.NONE, endpoint).returning(() -> new Articles(Set.of("secret")));
        Offer open = new Offer(Behind.NONE, endpoint).returning(() -> new Articles(Set.of("tea")));

        assertThat(List.of(secret.to(CLERK), secret.to(CLERK))).containsExactly("500 failed", GONE);
        assertThat(List.of(open.to(CLERK), open.to(CLERK))).containsOnly("200 {\"names\":[\"tea\"]}");
    }
}
