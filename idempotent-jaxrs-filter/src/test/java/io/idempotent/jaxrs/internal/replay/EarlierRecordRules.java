// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyException;
import io.idempotent.KeyType;
import io.idempotent.Refusal;
import io.idempotent.internal.bridge.Beginning;
import io.idempotent.internal.bridge.Requester;
import io.idempotent.jaxrs.internal.replay.Payroll.Bonus;
import io.idempotent.jaxrs.internal.replay.Payroll.Cors;
import io.idempotent.jaxrs.internal.replay.Payroll.DeclaredFilter;
import io.idempotent.spi.Bytes;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Replays responses in the forms that releases before 2.0 have stored. The implementing class starts a CDI container. */
public interface EarlierRecordRules {
    private static StoredResponse created(String json) {
        return StoredResponse.withoutBody(201, null, List.of())
                .with(
                        new StoredResponse.Type("application/json", false),
                        StoredResponse.Entity.OBJECT,
                        Bytes.of(json.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the response that enters the filters, or the {@link Refusal}. */
    private static Object replay(StubbedEndpoint endpoint, StoredResponse stored, Requester requester) {
        try {
            return new Duplicate(
                            endpoint.facts(), Beginning.answered(stored.write().orElseThrow(), requester), _ -> {})
                    .replay();
        } catch (IdempotencyException rejection) {
            return rejection.refusal();
        }
    }

    /** The draft of a response that was awaited and never sent counts as that of the first caller. */
    private static Object replayUnsent(Class<?> filter, String json) {
        return replay(new StubbedEndpoint(filter), created(json), Requester.FIRST_CALLER);
    }

    @Test
    default void draftWithoutAType_reachesADeclaredFilter_asTheOnlyRecordThatFits() {
        assertThat(replayUnsent(DeclaredFilter.class, "{\"bonus\":5}"))
                .isInstanceOfSatisfying(Response.class, response -> {
                    assertThat(response.getStatus()).isEqualTo(201);
                    assertThat(response.getEntity()).isEqualTo(new Bonus(5));
                });
    }

    @Test
    default void draftThatFitsTwoRecords_isReplayedOnlyIfNoFilterCanSeeIt() {
        assertThat(replayUnsent(DeclaredFilter.class, "{\"amount\":5}")).isEqualTo(Refusal.ANSWER_GONE);
        assertThat(replayUnsent(Cors.class, "{\"amount\":5}"))
                .isInstanceOfSatisfying(
                        Response.class,
                        response -> assertThat(response.getStatus()).isEqualTo(201));
    }

    private static Object retryWithMoreHeaders(String firstCaller, String user, boolean allowsGuests) {
        StubbedEndpoint endpoint = new StubbedEndpoint();
        endpoint.keyType = KeyType.PARAM;
        endpoint.user = user;
        endpoint.allowsGuests = allowsGuests;
        endpoint.headers = Map.of("Host", "shop", "X-Attempt", "2", "Via", "proxy");
        StoredResponse sent =
                created("{}").finished().noting(ResponsePipeline.REPLAYED_HEADER, StoredResponse.tagOf(firstCaller));
        return replay(endpoint, sent, Requester.UNKNOWN);
    }

    @Test
    default void responseOfAGuest_goesToARetryWithMoreHeaders_ifGuestsAreOneCaller() {
        String guest = "request /payslips?null {host=[shop]} {host=[shop]}";

        assertThat(retryWithMoreHeaders(guest, "", true)).isInstanceOf(Response.class);
        assertThat(retryWithMoreHeaders(guest, "", false)).isEqualTo(Refusal.NOT_ALLOWED);
        assertThat(retryWithMoreHeaders(guest, "bob", true)).isEqualTo(Refusal.NOT_ALLOWED);
    }

    @Test
    default void responseOfAUser_goesToNoGuest() {
        assertThat(retryWithMoreHeaders("caller ann", "", true)).isEqualTo(Refusal.NOT_ALLOWED);
    }
}
