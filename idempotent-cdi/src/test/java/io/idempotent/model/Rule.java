// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

import static io.idempotent.model.Guarantee.BOOKED_ONCE;
import static io.idempotent.model.Guarantee.GROWING_FENCING_TOKEN;
import static io.idempotent.model.Guarantee.NO_OVERLAP;
import static io.idempotent.model.Guarantee.PROGRESS;
import static io.idempotent.model.Guarantee.PROMPT_PROGRESS;
import static io.idempotent.model.Guarantee.TRUE_RESULT;
import static io.idempotent.model.Operation.LOCK;
import static io.idempotent.model.Operation.ORDINARY;
import static io.idempotent.model.Operation.REMOTE;
import static io.idempotent.model.Operation.TOKEN;

/**
 * The rules of the protocol, each with an operation and a guarantee that need it. {@link ProtocolModelTest} leaves each
 * rule out of the model, and {@link BrokenRulesTest} breaks it on a real database: by changing what the library
 * does, or by choosing an option that lacks the rule.
 */
enum Rule {
    TAKE_ONLY_A_FREE_KEY(ORDINARY, BOOKED_ONCE),
    COMPLETE_ONLY_YOUR_OWN_RESERVATION(ORDINARY, BOOKED_ONCE),
    COMPLETE_IN_THE_METHODS_TRANSACTION(ORDINARY, BOOKED_ONCE),
    RELEASE_ONLY_YOUR_OWN_UNFINISHED_RESERVATION(ORDINARY, BOOKED_ONCE),
    REPLAY_ONLY_FROM_THE_DATABASE(ORDINARY, TRUE_RESULT),
    LET_THE_DATABASE_DECIDE_WHO_RUNS(ORDINARY, NO_OVERLAP),
    RESPECT_AN_UNCOMMITTED_CLAIM(ORDINARY, BOOKED_ONCE),
    RETAIN_A_USED_TOKEN_UNTIL_IT_EXPIRES(TOKEN, BOOKED_ONCE),
    RESERVE_NO_EXPIRED_TOKEN(TOKEN, BOOKED_ONCE),
    DOUBT_AN_UNFINISHED_REMOTE_CALL(REMOTE, BOOKED_ONCE),
    APPLY_A_VERDICT_ONLY_TO_ITS_ATTEMPT(REMOTE, BOOKED_ONCE),
    RAISE_THE_FENCING_TOKEN_AFTER_A_PURGE(LOCK, GROWING_FENCING_TOKEN),
    RELEASE_A_LOCK_WITH_ITS_COMMIT(LOCK, PROGRESS),
    RELEASE_THE_KEY_AFTER_A_ROLLBACK(ORDINARY, PROMPT_PROGRESS),
    LET_A_LEASE_EXPIRE(LOCK, PROGRESS),
    LET_A_LOCK_IN_REDIS_EXPIRE(ORDINARY, PROGRESS);

    final Operation operation;
    final Guarantee guarantee;

    Rule(Operation operation, Guarantee guarantee) {
        this.operation = operation;
        this.guarantee = guarantee;
    }
}
