// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.util.List;
import java.util.UUID;

import jakarta.ws.rs.core.StreamingOutput;

import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.internal.replay.EarlierRecordRules;
import io.idempotent.jaxrs.internal.replay.ExchangeRules;
import io.idempotent.jaxrs.internal.replay.ProviderRules;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;
import io.idempotent.jaxrs.replay.offers.Offer.Behind;
import io.idempotent.jaxrs.replay.offers.Offer.Endpoint;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.jaxrs.replay.offers.Caller.CLERK;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.BY_ROLE;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.HEADERS;
import static io.idempotent.jaxrs.replay.offers.Offer.Behind.OPAQUE;
import static io.idempotent.jaxrs.replay.offers.Offer.Endpoint.HEADER_KEY;
import static io.idempotent.jaxrs.replay.offers.Offer.GONE;
import static io.idempotent.jaxrs.replay.offers.Offer.WITH_COST;
import static org.assertj.core.api.Assertions.assertThat;

/** The rules of a replay. They are grouped in interfaces, to share one server. */
class ReplayRulesTest
        implements RetryRules,
                CallerRules,
                OtherUserRules,
                GuestRules,
                JavaCallerRules,
                PlainResultRules,
                ProviderRules,
                EarlierRecordRules,
                ExchangeRules {
    @BeforeAll
    static void start() throws Exception {
        OfferServer.start();
    }

    @AfterAll
    static void stop() {
        OfferServer.stop();
    }

    /** A filter may have thrown on purpose, to hide the result. */
    @ParameterizedTest
    @EnumSource(names = {"HEADER_KEY", "RESPONSE", "RESULT"})
    void unsentResponse_behindAnUndeclaredFilter_isGone(Endpoint endpoint) {
        Offer offer = new Offer(BY_ROLE, endpoint).unsent();

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly(WITH_COST, GONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"HEADER_KEY", "STAGE", "RESULT"})
    void responseThatAFilterRejected_isGone(Endpoint endpoint) {
        Offer offer = new Offer(OPAQUE, endpoint);
        offer.filteredBy((request, response) -> {
            if (offer.hasJustRun() && response.getStatus() == 200) {
                throw RetryRules.failure(404);
            }
        });

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("404 failed", GONE);
    }

    @Test
    void containersErrorAfterTheCommit_behindAnUndeclaredFilter_isGone() {
        Offer offer = new Offer(BY_ROLE, HEADER_KEY).throwingAfterCommit(RetryRules.failure(500));

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK))).containsExactly("500 failed", GONE);
    }

    @Test
    void headerThatOnlyTheRetrysFilterAdds_isLeftOut() {
        Offer offer = new Offer(HEADERS, HEADER_KEY);

        assertThat(List.of(offer.to(CLERK), offer.to(CLERK.with("X-Echo", "1"))))
                .containsOnly(WITH_COST);
    }

    @Test
    void unsentResponse_behindAFilterThatLeftEarlierOnesAlone_isGone() {
        assertThat(RetryRules.unsentBehindAnEnvelope().to(Caller.CUSTOMER)).isEqualTo(GONE);
    }

    /** If the node crashed at that moment, a retry would find what the commit has stored. */
    @ParameterizedTest
    @CsvSource({"OPAQUE, 0", "DECLARED, 1"})
    void commit_storesNoDraft_behindAnOpaqueFilter(Behind behind, long drafts) {
        String secret = UUID.randomUUID().toString();
        Offer offer = new Offer(behind, HEADER_KEY)
                .returning(() -> secret)
                .filteredBy((request, response) -> response.setEntity("drafts: " + OfferServer.recordsWith(secret)));

        assertThat(offer.to(CLERK)).isEqualTo("200 drafts: " + drafts);
    }

    @Test
    void bodyWhoseWriterFailed_isNotReplayedInPart() {
        StreamingOutput broken = body -> {
            body.write('1');
            throw RetryRules.failure(404);
        };
        Offer offer = new Offer(Behind.NONE, HEADER_KEY).returning(() -> broken);

        assertThat(offer.to(CLERK)).startsWith("404");
        assertThat(offer.to(CLERK)).isEqualTo(GONE);
    }

    /** The library does not see the error response, so only Jersey's listener can tell it that the request is over. */
    @Test
    @OneRuntime
    void asynchronousResponseThatEndsUnseen_isGone() {
        Offer offer = new Offer(OPAQUE, Endpoint.STAGE);
        offer.filteredBy((request, response) -> {
            if (offer.hasJustRun() && response.getStatus() == 200) {
                request.removeProperty(ResponsePipeline.PROPERTY);
                throw RetryRules.failure(404);
            }
        });

        assertThat(offer.to(CLERK)).isEqualTo("404 failed");
        assertThat(offer.to(CLERK)).isEqualTo(GONE);
    }
}
