// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tiered;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/**
 * A fast store in front of the truth. The fast one may say "no" or "probably yes"; the truth decides, and ownership is
 * the truth's alone.
 *
 * <p>Order: fast acquire, true reservation, business, true completion, commit, fast completion; release first in the
 * truth, then in the fast store. So the fast store never knows a success before it is true, nor for longer. Thread-safe.
 */
public final class TieredStore implements IdempotencyStore {
    private static final int MOST_REMEMBERED = 10_000;

    private final CircuitBreaker fast;

    private final IdempotencyStore truth;
    private final IdempotencyStore truthAlone;
    private final Duration fastRetention;
    private final LongSupplier ticker;
    private final BlockingQueue<Hold> unfreed = new LinkedBlockingQueue<>(MOST_REMEMBERED);

    /**
     * Two stores as one.
     *
     * @param fast may forget, and is left alone while there is a doubt whether it answers
     * @param truth decides
     * @param truthAlone the same truth, asked where the fast store gives no answer: it must stand many duplicates
     * @param fastRetention how long the fast store keeps an outcome at most
     * @param ticker the clock of leases
     */
    public TieredStore(
            CircuitBreaker fast,
            IdempotencyStore truth,
            IdempotencyStore truthAlone,
            Duration fastRetention,
            LongSupplier ticker) {
        this.fast = fast;

        this.truth = truth;
        this.truthAlone = truthAlone;
        this.fastRetention = fastRetention;
        this.ticker = ticker;
        fast.whenClosed(this::freeRemembered);
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        long askedAt = ticker.getAsLong();
        Optional<Acquisition> inFront = fastAnswer(reservation);
        Duration waited = Duration.ofNanos(ticker.getAsLong() - askedAt);
        Acquisition answer =
                inFront.map(said -> confirmed(said, reservation)).orElseGet(() -> truthAlone.acquire(reservation));
        return answer instanceof Acquisition.Acquired acquired
                ? new Acquisition.Acquired(acquired.hold(), acquired.tookOver(), waited)
                : answer;
    }

    private Optional<Acquisition> fastAnswer(Reservation reservation) {
        return fast.isClosed()
                ? Optional.of(fast.acquire(forgettable(reservation))).filter(answer -> !answer.isUnavailable())
                : Optional.empty();
    }

    @Override
    public Acquisition claim(Reservation reservation, Completion unlessTold) {
        return fastAnswer(reservation)
                .map(answer -> answer instanceof Acquisition.Acquired
                        ? decided(truth.claim(reservation, unlessTold), reservation)
                        : asksTruth(answer, reservation) ? truth.claim(reservation, unlessTold) : answer)
                .orElseGet(() -> truth.claim(reservation, unlessTold));
    }

    @Override
    public void rolledBack(Hold hold) {
        releaseInFront(hold);
    }

    /** Only the truth keeps doubts: in the fast store the record just ends with its lease. */
    private static Reservation forgettable(Reservation reservation) {
        return new Reservation(
                reservation.digest(),
                reservation.fingerprint(),
                reservation.owner(),
                reservation.lease(),
                reservation.retention(),
                reservation.origin());
    }

    private Acquisition confirmed(Acquisition answer, Reservation reservation) {
        if (answer instanceof Acquisition.Acquired) {
            return decided(truth.acquire(reservation), reservation);
        }
        return asksTruth(answer, reservation) ? truthAlone.acquire(reservation) : answer;
    }

    /** Only the truth may say for good that a key is spent: the fast record may be left over from a failed call. */
    private static boolean asksTruth(Acquisition answer, Reservation reservation) {
        return answer.equals(Acquisition.Refused.MISMATCH) || outlivesItsTime(answer, reservation);
    }

    /** More time left than any call asks for: the fast store's clock was set back, and the record may stay for days. */
    private static boolean outlivesItsTime(Acquisition answer, Reservation reservation) {
        if (answer instanceof Acquisition.InProgress running) {
            return running.remainingLease().compareTo(reservation.lease()) > 0;
        }
        return answer instanceof Acquisition.Succeeded done
                && done.remainingRetention().compareTo(reservation.retention()) > 0;
    }

    /** The fast record is this attempt's: it must not stay where the truth says otherwise. */
    private Acquisition decided(Acquisition answer, Reservation reservation) {
        if (answer instanceof Acquisition.Succeeded done) {
            completeInFront(reservation.hold(), kept(done));
        } else if (!(answer instanceof Acquisition.Acquired)) {
            releaseInFront(reservation.hold());
        }
        return answer;
    }

    private Completion kept(Acquisition.Succeeded done) {
        return Completion.keep(done.outcome(), shorter(done.remainingRetention()), Optional.empty());
    }

    /** Half of what is left in the truth: however late this is carried out, it does not outlive the true record. */
    private Duration shorter(Duration retention) {
        Duration half = retention.dividedBy(2);
        return half.compareTo(fastRetention) < 0 ? half : fastRetention;
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        return truth.renew(renewals);
    }

    @Override
    public void renewed(List<Renewal> confirmed) {
        if (fast.isClosed()) {
            fast.renew(confirmed);
        }
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        return truth.complete(hold, completion);
    }

    @Override
    public Transition completeApart(Hold hold, Completion completion) {
        return truth.completeApart(hold, completion);
    }

    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        Transition answer = truth.amendApart(hold, outcome);
        if (answer == Transition.APPLIED && fast.isClosed()) {
            fast.amendApart(hold, outcome);
        }
        return answer;
    }

    @Override
    public Transition amend(Hold hold, Bytes outcome) {
        return truth.amend(hold, outcome);
    }

    @Override
    public boolean committed(Hold hold, Completion completion) {
        truth.committed(hold, completion);
        return completeInFront(hold, capped(completion));
    }

    private Completion capped(Completion completion) {
        return new Completion(completion.outcome(), shorter(completion.retention()), completion.failure());
    }

    @Override
    public Transition release(Hold hold) {
        return freedInFront(hold, truth.release(hold));
    }

    @Override
    public Transition revoke(Hold hold) {
        return freedInFront(hold, truth.revoke(hold));
    }

    /** A doubt never enters the fast store: it would outlive the verdict there. */
    @Override
    public Transition doubt(Hold hold, Doubt reason, Duration askAfter) {
        return freedInFront(hold, truth.doubt(hold, reason, askAfter));
    }

    private Transition freedInFront(Hold hold, Transition answer) {
        if (answer == Transition.APPLIED || answer == Transition.NOT_OWNER) {
            releaseInFront(hold);
        }
        return answer;
    }

    private boolean completeInFront(Hold hold, Completion completion) {
        boolean isDone = fast.isClosed() && !fast.complete(hold, completion).isUnavailable();
        if (!isDone) {
            remember(hold);
        }
        return isDone;
    }

    private void releaseInFront(Hold hold) {
        if (!fast.isClosed() || fast.release(hold).isUnavailable()) {
            remember(hold);
        }
    }

    /** The fast record says "in progress" until its lease ends, or until it is freed. What is too much, leases free. */
    private void remember(Hold hold) {
        unfreed.offer(hold);
    }

    private void freeRemembered() {
        Hold hold = unfreed.poll();
        while (hold != null) {
            if (fast.release(hold).isUnavailable()) {
                remember(hold);
                return;
            }
            hold = unfreed.poll();
        }
    }

    @Override
    public boolean completesInTransaction() {
        return truth.completesInTransaction();
    }
}
