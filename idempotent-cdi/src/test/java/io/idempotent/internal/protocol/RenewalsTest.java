// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.support.background.DaemonThreads;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RenewalsTest {
    private static final Duration THIRD = StagedApplication.LEASE.dividedBy(3);
    private static final Duration TENTH = StagedApplication.LEASE.dividedBy(10);

    private final StagedApplication application = new StagedApplication();
    private final ManualTicker ticker = application.ticker;
    private final StagedStore store = application.store;
    private final Renewals renewals = application.renewals;
    private int key;

    private Attempt running() {
        return running(renewals);
    }

    private Attempt running(Renewals renewals) {
        Acquisition answer = store.acquire(application.call(++key).reservation(Owner.fresh()));
        Attempt attempt =
                new Attempt(application.call(key), ((Acquisition.Acquired) answer).hold(), ticker, ticker.getAsLong());
        renewals.add(attempt);
        return attempt;
    }

    @Test
    void whatIsDue_isRenewed() {
        Attempt attempt = running();
        for (int round = 0; round < 10; round++) {
            ticker.advance(THIRD);
            renewals.renewWhatIsDue();
        }
        assertThat(store.renewals).hasSize(10);
        assertThat(attempt.isOwner()).isTrue();
    }

    @Test
    void whatIsNotDue_isLeftAlone() {
        running();
        ticker.advance(THIRD.minusNanos(1));
        renewals.renewWhatIsDue();
        assertThat(store.renewals).isEmpty();
    }

    @Test
    void whatIsNearlyDue_goesAlongWithWhatIs_andIsRenewedTogetherWithItFromThenOn() {
        Attempt first = running();
        ticker.advance(THIRD.dividedBy(2));
        Attempt second = running();
        ticker.advance(THIRD.dividedBy(4));
        Attempt third = running();
        ticker.advance(THIRD.dividedBy(4));
        renewals.renewWhatIsDue();
        assertThat(store.renewals).extracting(List::size).containsExactly(2);

        ticker.advance(THIRD.multipliedBy(3).dividedBy(4));
        renewals.renewWhatIsDue();
        assertThat(store.renewals)
                .as("the third is due, the others go along")
                .extracting(List::size)
                .containsExactly(2, 3);
        ticker.advance(THIRD);
        renewals.renewWhatIsDue();
        assertThat(store.renewals).extracting(List::size).containsExactly(2, 3, 3);
        assertThat(List.of(first, second, third)).allMatch(Attempt::isOwner);
    }

    @Test
    void confirmation_countsFromBeforeItWasAskedFor() {
        Attempt attempt = running();
        ticker.advance(THIRD);
        store.onRenew(answers -> {
            ticker.advance(Duration.ofSeconds(15));
            return answers;
        });
        renewals.renewWhatIsDue();
        ticker.advance(Duration.ofSeconds(15).minusNanos(1));
        assertThat(attempt.isOwner()).isTrue();
        ticker.advanceNanos(1);
        assertThat(attempt.isOwner()).isFalse();
    }

    @Test
    void unknown_isAskedAgainAfterATenth_andTheLeaseEndsWhenItWasLastConfirmedToEnd() {
        Attempt attempt = running();
        store.onRenew(answers -> Collections.nCopies(answers.size(), Renewal.Answer.UNKNOWN));
        ticker.advance(THIRD);
        renewals.renewWhatIsDue();
        renewals.renewWhatIsDue();
        assertThat(store.renewals).hasSize(1);
        ticker.advance(TENTH);
        renewals.renewWhatIsDue();
        assertThat(store.renewals).hasSize(2);
        assertThat(attempt.isOwner()).isTrue();

        ticker.advance(StagedApplication.LEASE.minus(THIRD).minus(TENTH));
        assertThat(attempt.isOwner()).isFalse();
    }

    /** A Redis that hangs must not cost a lease that the database has prolonged. */
    @Test
    void confirmation_countsBeforeTheFasterPartsOfTheStoreAreNotified() {
        Attempt attempt = running();
        store.onRenewed(() -> ticker.advance(StagedApplication.LEASE.minus(TENTH)));
        ticker.advance(THIRD);
        renewals.renewWhatIsDue();

        assertThat(attempt.isOwner()).isTrue();
    }

    @Test
    void cache_isNotifiedOnlyOfAConfirmedRenewal() {
        AtomicInteger notifications = new AtomicInteger();
        store.onRenewed(notifications::incrementAndGet);
        running();
        application.renewable();
        assertThat(notifications).hasValue(1);

        store.onRenew(replies -> List.of(Renewal.Answer.LOST));
        application.renewable();

        assertThat(notifications).hasValue(1);
        assertThat(store.renewals).hasSize(2);
    }

    @Test
    void lost_isNotAskedAgain() {
        Attempt attempt = running();
        store.onRenew(answers -> Collections.nCopies(answers.size(), Renewal.Answer.LOST));
        ticker.advance(THIRD);
        renewals.renewWhatIsDue();
        assertThat(attempt.isOwner()).isFalse();

        assertThat(application.renewable()).isZero();
    }

    @Test
    void everyFailureOfAStore_isSurvived() {
        Attempt attempt = running();
        List<Runnable> failures = new ArrayList<>(List.of(
                () -> {
                    throw new IllegalStateException("broken");
                },
                () -> {
                    throw new StackOverflowError();
                }));
        store.onRenew(answers -> {
            if (failures.isEmpty()) {
                return answers;
            }
            failures.remove(0).run();
            return answers;
        });
        ticker.advance(THIRD);
        for (int round = 0; round < 3; round++) {
            renewals.renewWhatIsDue();
            ticker.advance(TENTH);
        }
        assertThat(store.renewals).hasSize(3);
        ticker.advance(Duration.ofSeconds(20));
        assertThat(attempt.isOwner()).as("renewed by the third").isTrue();
    }

    @Test
    void tooFewReplies_doNotHarmTheNextRound() {
        running();
        store.onRenew(answers -> List.of());
        ticker.advance(THIRD);
        renewals.renewWhatIsDue();
        store.onRenew(answers -> answers);
        ticker.advance(TENTH);
        renewals.renewWhatIsDue();
        assertThat(store.renewals).hasSize(2);
    }

    @Test
    void many_areAskedForInBatches_eachWithItsOwnReply() {
        List<Attempt> attempts = new ArrayList<>();
        for (int i = 0; i < 2_250; i++) {
            attempts.add(running());
        }
        store.onRenew(answers -> {
            if (store.renewals.size() == 2) {
                throw new IllegalStateException("the second batch fails");
            }
            return answers;
        });
        ticker.advance(THIRD);
        renewals.renewWhatIsDue();
        assertThat(store.renewals).extracting(List::size).containsExactly(1000, 1000, 250);

        ticker.advance(StagedApplication.LEASE.minus(THIRD));
        assertThat(attempts.stream().filter(Attempt::isOwner)).hasSize(1250);
    }

    @Test
    void replies_goToTheAttemptsThatAskedForThem() {
        Attempt kept = running();
        Attempt lost = running();
        store.onRenew(answers -> {
            List<Renewal> asked = store.renewals.get(store.renewals.size() - 1);
            return asked.stream()
                    .map(renewal -> renewal.hold().equals(lost.hold()) ? Renewal.Answer.LOST : Renewal.Answer.CONFIRMED)
                    .toList();
        });
        ticker.advance(THIRD);
        renewals.renewWhatIsDue();
        assertThat(kept.isOwner()).isTrue();
        assertThat(lost.isOwner()).isFalse();
        assertThat(store.renewals.get(0)).extracting(Renewal::lease).containsOnly(StagedApplication.LEASE);
    }

    /** The request without a reply simulates a broken connection. The next request uses another connection. */
    @Test
    void requestWithoutAReply_isFollowedByAnotherAfterATenth_andTheLeaseGoesOn() {
        List<Runnable> silent = new ArrayList<>();
        Renewals patient = new Renewals(ticker, silent::add);
        Attempt attempt = running(patient);
        ticker.advance(THIRD);
        patient.renewWhatIsDue();
        ticker.advance(TENTH.minusNanos(1));
        patient.renewWhatIsDue();
        assertThat(silent).hasSize(1);

        ticker.advanceNanos(1);
        patient.renewWhatIsDue();
        assertThat(silent).hasSize(2);
        silent.get(1).run();
        silent.get(0).run();
        ticker.advance(StagedApplication.LEASE.minusNanos(1));
        assertThat(attempt.isOwner())
                .as("as long as the later request confirmed it")
                .isTrue();
    }

    @Test
    void leaseThatFallsDueDuringARequest_isRenewedAsSoonAsThatRequestEnds() {
        List<Runnable> requests = new ArrayList<>();
        Renewals queued = new Renewals(ticker, requests::add);
        running(queued);
        Attempt second = running();
        ticker.advance(THIRD);
        queued.renewWhatIsDue();
        queued.add(second);

        queued.renewWhatIsDue();
        assertThat(requests).hasSize(1);

        requests.get(0).run();
        queued.renewWhatIsDue();
        assertThat(requests).hasSize(2);
    }

    /** Whatever keeps one store from replying, the other one's leases are renewed. */
    @Test
    void storeThatHangs_keepsNoOtherWaiting() throws Exception {
        CountDownLatch asking = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        store.onRenew(answers -> {
            asking.countDown();
            assertThat(awaited(never)).isTrue();
            return answers;
        });
        StagedApplication other = new StagedApplication();
        CountDownLatch renewed = new CountDownLatch(3);
        other.store.onRenew(answers -> {
            renewed.countDown();
            return answers;
        });
        try (Renewals both = Renewals.started(
                System::nanoTime, new DaemonThreads("renewals"), new DaemonThreads("renewals").unbounded())) {
            both.add(begun(application));
            assertThat(awaited(asking)).isTrue();
            for (int i = 0; i < 3; i++) {
                long before = renewed.getCount();
                both.add(begun(other));
                Eventually.holds(Duration.ofSeconds(30), () -> renewed.getCount() < before);
            }
        } finally {
            never.countDown();
        }
    }

    /** Returns an attempt on the system clock whose lease is already due for renewal. */
    private static Attempt begun(StagedApplication application) {
        Call call = application.call(1);
        Hold hold = new Hold(call.digest(), call.fingerprint(), Owner.fresh(), OptionalLong.empty());
        return new Attempt(call, hold, System::nanoTime, System.nanoTime() - THIRD.toNanos());
    }

    private static boolean awaited(CountDownLatch latch) {
        try {
            return latch.await(240, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Test
    void maximumHold_endsTheRenewal_andThenTheLeaseEnds() {
        Attempt attempt = running();
        long rounds = StagedApplication.MAXIMUM_HOLD.toSeconds() / THIRD.toSeconds();
        for (long round = 1; round < rounds; round++) {
            ticker.advance(THIRD);
            renewals.renewWhatIsDue();
        }
        int before = store.renewals.size();
        assertThat(before).isEqualTo((int) rounds - 1);
        assertThat(attempt.isRenewable()).isTrue();

        try (LogBook log = LogBook.open()) {
            assertThat(application.renewable()).as("at the maximum hold").isZero();
            renewals.renewWhatIsDue();
            assertThat(log.warnings()).singleElement().asString().startsWith("IDEMPOTENT-375 ");
        }
        assertThat(attempt.isOwner()).isTrue();
        ticker.advance(StagedApplication.LEASE.minus(THIRD));
        assertThat(attempt.isOwner()).isFalse();
    }

    @Test
    void removed_isNotAskedFor() {
        Attempt attempt = running();
        renewals.remove(attempt);
        assertThat(application.renewable()).isZero();
    }

    @Test
    void closed_forgetsEverything() {
        running();
        renewals.close();
        assertThat(application.renewable()).isZero();
    }

    @Test
    void itsThread_survivesEveryFailure() {
        AtomicInteger rounds = new AtomicInteger();
        store.onRenew(answers -> {
            rounds.incrementAndGet();
            throw new StackOverflowError();
        });
        // Closing the executor waits for its threads, which would otherwise log their failures during the next test.
        try (ExecutorService threads = new DaemonThreads("renewals").unbounded();
                Renewals due = Renewals.started(System::nanoTime, new DaemonThreads("renewals"), threads)) {
            for (int round = 1; round <= 3; round++) {
                int next = round;
                due.add(begun(application));
                Eventually.holds(Duration.ofSeconds(30), () -> rounds.get() >= next);
            }
        }
    }

    @Test
    void itsClock_survivesARoundThatFails() {
        CountDownLatch renewed = new CountDownLatch(1);
        store.onRenew(answers -> {
            renewed.countDown();
            return answers;
        });
        AtomicInteger rounds = new AtomicInteger();
        LongSupplier broken = () -> {
            if (rounds.incrementAndGet() <= 2) {
                throw new IllegalStateException("no time");
            }
            return System.nanoTime();
        };
        try (Renewals due =
                Renewals.started(broken, new DaemonThreads("renewals"), new DaemonThreads("renewals").unbounded())) {
            due.add(begun(application));
            assertThat(awaited(renewed)).isTrue();
        }
    }

    /** Otherwise the renewal threads would retain a request's identity or a foreign class loader. */
    @Test
    void itsThreads_inheritNothing_andEndWhenItIsClosed() {
        InheritableThreadLocal<String> users = new InheritableThreadLocal<>();
        users.set("somebody");
        AtomicReference<Thread> thread = new AtomicReference<>();
        List<Object> inherited = new CopyOnWriteArrayList<>();
        store.onRenew(answers -> {
            thread.set(Thread.currentThread());
            inherited.add(Optional.ofNullable(users.get()));
            return answers;
        });
        try (Renewals due = Renewals.started(
                System::nanoTime, new DaemonThreads("renewals"), new DaemonThreads("renewals").unbounded())) {
            due.add(begun(application));
            Eventually.holds(Duration.ofSeconds(30), () -> !inherited.isEmpty());
        } finally {
            users.remove();
        }
        assertThat(inherited).containsOnly(Optional.empty());
        assertThat(thread.get().isDaemon()).isTrue();
        Eventually.holds(Duration.ofSeconds(30), () -> !thread.get().isAlive());
    }
}
