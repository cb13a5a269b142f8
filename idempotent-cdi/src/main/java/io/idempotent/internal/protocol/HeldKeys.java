// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.KeyReusedException;
import io.idempotent.internal.protocol.Gate.Decision;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Reservation;

/** Decides on a call whose key the calling thread or its transaction already holds. The store is then not asked. */
public record HeldKeys(AttemptStack stack, Admission next) implements Admission {
    @Override
    public Decision admit(KeyRequest request) {
        Call call = request.call();
        if (request.joins() && !request.isTransactionActive()) {
            throw CommitPoint.lost(call.operation().name());
        }
        Optional<Attempt> held = request.transaction().flatMap(found -> openAttemptIn(found, call));
        return decideIfHeldHere(call, request.transaction(), held, request.joins())
                .orElseGet(() -> next.admit(held.map(request::retakingFrom).orElse(request)));
    }

    /** Returns the decision for such a call, or empty if the store must be asked. */
    private Optional<Decision> decideIfHeldHere(
            Call call, Optional<Transaction> transaction, Optional<Attempt> held, boolean joins) {
        Optional<Attempt> enclosing = findEnclosingAttempt(call, held, joins);
        if (enclosing.isPresent()) {
            requireSameFingerprint(call, enclosing.get());
            return Optional.of(new Decision.Join());
        }
        if (held.isEmpty() || (joins && hasReleasedKey(held.get()))) {
            return Optional.empty();
        }
        GuardedTransaction.requireNotUndone(transaction.orElseThrow(), held.get());
        boolean mayReplayUncommitted = joins || call.operation().isAsync();
        return Optional.of(replayFromOwnTransaction(call, held.get(), mayReplayUncommitted));
    }

    /**
     * Returns the transaction's attempt with the call's key, unless that attempt has ended. The transaction can still
     * refer to an ended attempt, because a failed asynchronous call releases its key before the transaction ends.
     */
    private static Optional<Attempt> openAttemptIn(Transaction transaction, Call call) {
        return transaction
                .get(call.digest())
                .map(Attempt.class::cast)
                .filter(attempt -> attempt.state().store() instanceof StoreState.Open);
    }

    /**
     * Returns the attempt that a nested call with the same key becomes a part of. Once that attempt has written its
     * outcome, a nested call is a duplicate instead. For example, a CDI observer can make one just before the commit.
     */
    private Optional<Attempt> findEnclosingAttempt(Call call, Optional<Attempt> held, boolean joins) {
        Optional<Attempt> enclosing = stack.find(call.digest());
        if (enclosing.isEmpty() || outcomeOf(enclosing.get()).isPresent()) {
            return Optional.empty();
        }
        if (joins) {
            boolean sharesTransaction = held.equals(enclosing);
            return sharesTransaction ? enclosing : Optional.empty();
        }
        boolean hasNoTransaction = enclosing.get().state().transaction() instanceof TransactionState.None;
        return hasNoTransaction ? enclosing : Optional.empty();
    }

    private static boolean hasReleasedKey(Attempt attempt) {
        return attempt.completion()
                .filter(written -> written.outcome().isEmpty())
                .isPresent();
    }

    /**
     * Replays or rejects a duplicate whose key the current transaction already holds. The store is not asked, because
     * it would wait for this very transaction. The outcome is not committed yet, so it is replayed only to a method
     * that joins the transaction, or to an asynchronous method whose first call has started in it.
     */
    private Decision replayFromOwnTransaction(Call call, Attempt held, boolean mayReplayUncommitted) {
        requireSameFingerprint(call, held);
        Optional<Bytes> outcome = outcomeOf(held);
        if (mayReplayUncommitted && outcome.isPresent()) {
            return Gate.replay(call, outcome.get());
        }
        throw CallRejections.inProgress(call, call.definition().retryAfter());
    }

    private static Optional<Bytes> outcomeOf(Attempt attempt) {
        return attempt.completion().flatMap(Completion::outcome);
    }

    private static void requireSameFingerprint(Call call, Attempt held) {
        Reservation first = held.call().reservation(held.hold().owner());
        if (!call.reservation(first.owner()).matches(first.fingerprint(), first.secondFingerprint())) {
            throw new KeyReusedException(call.operation().name());
        }
    }
}
