// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stages each {@link Rule}'s incident with the library on PostgreSQL, and with a real Redis if the rule concerns it. The
 * incident is harmless for the library as it is. It does harm once the rule is taken out, so the first test cannot pass by
 * accident. A rule is taken out by rewording an SQL statement, or by choosing an option that lacks the rule.
 */
@Tag("slow")
class BrokenRulesTest {
    @ParameterizedTest
    @EnumSource
    void withTheRule_theIncidentIsHarmless(Rule rule) throws Exception {
        assertThat(doesHarm(rule, /* isBroken= */ false)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void withoutTheRule_theIncidentDoesHarm(Rule rule) throws Exception {
        assertThat(doesHarm(rule, /* isBroken= */ true)).isTrue();
    }

    private static boolean doesHarm(Rule rule, boolean isBroken) throws Exception {
        return switch (rule) {
            case TAKE_ONLY_A_FREE_KEY -> CallIncidents.stage(isBroken, CallIncidents::retryAfterASuccess);
            case COMPLETE_ONLY_YOUR_OWN_RESERVATION ->
                CallIncidents.stage(isBroken, CallIncidents::resumeAfterATakeover);
            case COMPLETE_IN_THE_METHODS_TRANSACTION ->
                CallIncidents.stage(isBroken, CallIncidents::failToStoreTheOutcome);
            case RELEASE_ONLY_YOUR_OWN_UNFINISHED_RESERVATION ->
                CallIncidents.stage(isBroken, CallIncidents::loseTheReplyToACommit);
            case REPLAY_ONLY_FROM_THE_DATABASE -> CallIncidents.stage(isBroken, CallIncidents::retryAfterAFailover);
            case LET_THE_DATABASE_DECIDE_WHO_RUNS ->
                CallIncidents.stage(isBroken, CallIncidents::flushRedisDuringACall);
            case RESPECT_AN_UNCOMMITTED_CLAIM -> CallIncidents.stage(isBroken, CallIncidents::claimTwiceAtOnce);
            case RETAIN_A_USED_TOKEN_UNTIL_IT_EXPIRES ->
                StoreIncidents.stage(isBroken, StoreIncidents::reuseATokenAfterTheRetention);
            case RESERVE_NO_EXPIRED_TOKEN -> StoreIncidents.stage(isBroken, StoreIncidents::reserveAnExpiredToken);
            case DOUBT_AN_UNFINISHED_REMOTE_CALL ->
                CallIncidents.stage(isBroken, CallIncidents::failAfterARemoteCharge);
            case APPLY_A_VERDICT_ONLY_TO_ITS_ATTEMPT ->
                StoreIncidents.stage(isBroken, StoreIncidents::writeAnOldVerdict);
            case RAISE_THE_FENCING_TOKEN_AFTER_A_PURGE ->
                StoreIncidents.stage(isBroken, StoreIncidents::reserveAfterAPurge);
            case RELEASE_A_LOCK_WITH_ITS_COMMIT -> CallIncidents.stage(isBroken, CallIncidents::takeALockTwice);
            case RELEASE_THE_KEY_AFTER_A_ROLLBACK -> CallIncidents.stage(isBroken, CallIncidents::retryAfterARollback);
            case LET_A_LEASE_EXPIRE -> StoreIncidents.stage(isBroken, StoreIncidents::retryAfterACrash);
            case LET_A_LOCK_IN_REDIS_EXPIRE -> CallIncidents.stage(isBroken, CallIncidents::lockRedisLate);
        };
    }

    /** One incident, which returns whether it has done harm. */
    interface Incident<T> {
        boolean doesHarm(T stage) throws Exception;
    }
}
