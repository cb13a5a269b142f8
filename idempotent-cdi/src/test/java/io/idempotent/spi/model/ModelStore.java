// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.JobRecords;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

import static io.idempotent.spi.model.Mistake.ABORTS_AT_A_TAKEN_KEY;
import static io.idempotent.spi.model.Mistake.ACCEPTS_A_PURGED_RECORD;
import static io.idempotent.spi.model.Mistake.ADDS_TO_THE_LEASE;
import static io.idempotent.spi.model.Mistake.CHECKS_THE_DEADLINE_FIRST;
import static io.idempotent.spi.model.Mistake.COUNTS_FENCING_TOKENS_PER_RECORD;
import static io.idempotent.spi.model.Mistake.DELETES_THE_RECORD;
import static io.idempotent.spi.model.Mistake.DENIES_TRANSACTIONS;
import static io.idempotent.spi.model.Mistake.DROPS_THE_SECOND_FINGERPRINT;
import static io.idempotent.spi.model.Mistake.GIVES_A_CLAIM_A_FENCING_TOKEN;
import static io.idempotent.spi.model.Mistake.IGNORES_THE_DEADLINE;
import static io.idempotent.spi.model.Mistake.IGNORES_THE_FINGERPRINT;
import static io.idempotent.spi.model.Mistake.IGNORES_THE_PREDICATE;
import static io.idempotent.spi.model.Mistake.KEEPS_THE_OLD_AGE;
import static io.idempotent.spi.model.Mistake.KEEPS_THE_OLD_FINGERPRINT;
import static io.idempotent.spi.model.Mistake.LOCKS_DURING_THE_PREDICATE;
import static io.idempotent.spi.model.Mistake.NEVER_TAKES_OVER;
import static io.idempotent.spi.model.Mistake.PURGES_WITHOUT_A_MARGIN;
import static io.idempotent.spi.model.Mistake.REJECTS_A_REPETITION;
import static io.idempotent.spi.model.Mistake.RELEASES_AT_AN_EMPTY_OUTCOME;
import static io.idempotent.spi.model.Mistake.REPEATS_THE_FENCING_TOKEN;
import static io.idempotent.spi.model.Mistake.REPORTS_A_NEGATIVE_LEASE;
import static io.idempotent.spi.model.Mistake.REPORTS_NO_TAKEOVER;
import static io.idempotent.spi.model.Mistake.REPORTS_THE_FIRST_LEASE;
import static io.idempotent.spi.model.Mistake.RESETS_THE_RETENTION;
import static io.idempotent.spi.model.Mistake.SEES_CONFLICTS_EVERYWHERE;
import static io.idempotent.spi.model.Mistake.SHORTENS_THE_FINGERPRINT;
import static io.idempotent.spi.model.Mistake.SORTS_ITS_REPLIES;
import static io.idempotent.spi.model.Mistake.SUCCEEDS_WITHOUT_AN_OUTCOME;
import static io.idempotent.spi.model.Mistake.TAKES_OVER_AFTER_THE_FIRST_LEASE;
import static io.idempotent.spi.model.Mistake.THROWS;
import static io.idempotent.spi.model.Mistake.TOUCHES_A_RUNNING_RECORD;
import static io.idempotent.spi.model.Row.State.RELEASED;
import static io.idempotent.spi.model.Row.State.RUNNING;
import static io.idempotent.spi.model.Row.State.SUCCEEDED;

/** A durable store in memory that follows the Javadoc of its interface, except for the {@link Mistake} that it is given. */
public final class ModelStore implements IdempotencyStore {
    private static final Set<Row.State> ANY_STATE = Set.of(Row.State.values());
    private static final Acquisition GONE = new Acquisition.InProgress(Duration.ZERO);

    private final ModelDatabase database;
    private final BiPredicate<String, Mistake> mistakes;
    private long lastFencingToken;

    /** Creates a correct store. */
    public ModelStore(ModelDatabase database) {
        this(database, (method, mistake) -> false);
    }

    ModelStore(ModelDatabase database, BiPredicate<String, Mistake> mistakes) {
        this.database = database;
        this.mistakes = mistakes;
    }

    private <T> T atomically(String method, boolean joins, Function<Throwable, T> unavailable, Function<Step, T> work) {
        synchronized (database) {
            try {
                return work.apply(new Step(database, mistake -> mistakes.test(method, mistake), joins));
            } catch (IllegalStateException failure) {
                if (mistakes.test(method, THROWS)) {
                    throw failure;
                }
                return unavailable.apply(failure);
            }
        }
    }

    private Transition transition(String method, boolean joins, Function<Step, Transition> work) {
        return atomically(method, joins, Transition::unavailable, work);
    }

    @Override
    public boolean completesInTransaction() {
        return !mistakes.test("completesInTransaction", DENIES_TRANSACTIONS);
    }

    @Override
    public boolean abortedByConflict(Throwable failure) {
        return mistakes.test("abortedByConflict", SEES_CONFLICTS_EVERYWHERE);
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        return atomically(
                "acquire", false, Acquisition::unavailable, step -> take(step, reservation, Optional.empty()));
    }

    @Override
    public Acquisition claim(Reservation reservation, Completion presumed) {
        return atomically(
                "claim", true, Acquisition::unavailable, step -> take(step, reservation, Optional.of(presumed)));
    }

    private Acquisition take(Step step, Reservation wanted, Optional<Completion> presumed) {
        Optional<Row> found = step.read(wanted.digest());
        boolean isFree =
                found.map(row -> step.isGone(row) || isAbandoned(step, row)).orElse(true);
        boolean isExpired = wanted.usableUntil().filter(step::isPast).isPresent() && !step.makes(IGNORES_THE_DEADLINE);
        if (isExpired && (isFree || step.makes(CHECKS_THE_DEADLINE_FIRST))) {
            return Acquisition.Refused.EXPIRED;
        }
        if (!isFree) {
            return replyToDuplicate(step, wanted, found.orElseThrow());
        }
        Row running = reserved(step, wanted, found);
        step.write(
                presumed.map(completion -> completed(step, running, completion)).orElse(running));
        boolean hasToken = presumed.isEmpty() || step.makes(GIVES_A_CLAIM_A_FENCING_TOKEN);
        Hold hold = hasToken
                ? new Hold(
                        wanted.digest(),
                        wanted.fingerprint(),
                        wanted.owner(),
                        running.hold().fence())
                : wanted.hold();
        boolean tookOver = found.filter(row -> row.state() == RUNNING).isPresent();
        return new Acquisition.Acquired(hold, tookOver && !step.makes(REPORTS_NO_TAKEOVER));
    }

    private static boolean isAbandoned(Step step, Row row) {
        Instant end = step.makes(TAKES_OVER_AFTER_THE_FIRST_LEASE) ? row.until() : step.endOfLease(row);
        return row.state() == RUNNING && step.isPast(end) && !step.makes(NEVER_TAKES_OVER);
    }

    private Row reserved(Step step, Reservation wanted, Optional<Row> former) {
        Fingerprint fingerprint = former.filter(any -> step.makes(KEEPS_THE_OLD_FINGERPRINT))
                .map(row -> row.hold().fingerprint())
                .orElse(wanted.fingerprint());
        if (step.makes(SHORTENS_THE_FINGERPRINT)) {
            fingerprint = new Fingerprint(Step.shortened(fingerprint.value()));
        }
        return new Row(
                RUNNING,
                new Hold(wanted.digest(), fingerprint, wanted.owner(), OptionalLong.of(nextFencingToken(step, former))),
                wanted.secondFingerprint().filter(any -> !step.makes(DROPS_THE_SECOND_FINGERPRINT)),
                former.filter(any -> step.makes(KEEPS_THE_OLD_AGE))
                        .map(Row::since)
                        .orElseGet(step::now),
                step.fromNow(wanted.lease()),
                Row.NO_OUTCOME);
    }

    private long nextFencingToken(Step step, Optional<Row> former) {
        if (step.makes(COUNTS_FENCING_TOKENS_PER_RECORD)) {
            return former.map(row -> row.hold().fence().orElseThrow()).orElse(0L) + 1;
        }
        return step.makes(REPEATS_THE_FENCING_TOKEN) ? lastFencingToken : ++lastFencingToken;
    }

    private Acquisition replyToDuplicate(Step step, Reservation wanted, Row row) {
        if (step.owned(wanted.hold(), Set.of(RUNNING)).isPresent() && !step.makes(REJECTS_A_REPETITION)) {
            return new Acquisition.Acquired(row.hold(), false);
        }
        if (step.makes(ABORTS_AT_A_TAKEN_KEY)) {
            database.current().orElseThrow().isRollbackOnly = true;
        }
        touchByMistake(step, row);
        return stateOf(step, row, wanted.matches(row.hold().fingerprint(), row.second()));
    }

    private static void touchByMistake(Step step, Row row) {
        if (step.makes(TOUCHES_A_RUNNING_RECORD)) {
            step.write(row.endingAt(row.until().plusNanos(1)));
        }
    }

    private static Acquisition stateOf(Step step, Row row, boolean matches) {
        if (!matches && !step.makes(IGNORES_THE_FINGERPRINT)) {
            return Acquisition.Refused.MISMATCH;
        }
        if (row.state() == SUCCEEDED) {
            return new Acquisition.Succeeded(step.transfer(row.outcome()), step.until(row.until()));
        }
        Duration lease = step.until(step.makes(REPORTS_THE_FIRST_LEASE) ? row.until() : step.endOfLease(row));
        return lease.isNegative() && !step.makes(REPORTS_A_NEGATIVE_LEASE) ? GONE : new Acquisition.InProgress(lease);
    }

    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        Optional<Row> found = atomically(
                "inspect",
                false,
                failure -> Optional.empty(),
                step -> step.read(digest).filter(row -> !step.isGone(row)));
        if (mistakes.test("inspect", LOCKS_DURING_THE_PREDICATE)) {
            database.begin();
            transition("inspect", true, step -> written(step, found));
        }
        boolean isMatch =
                found.filter(row -> matches.test(row.hold().fingerprint())).isPresent();
        deleteByMistake("inspect", digest);
        return atomically(
                "inspect",
                false,
                Acquisition::unavailable,
                step -> found.map(row -> stateOf(step, row, isMatch)).orElse(GONE));
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        Stream<Renewal.Answer> replies = renewals.stream()
                .map(renewal ->
                        atomically("renew", false, failure -> Renewal.Answer.UNKNOWN, step -> renewOne(step, renewal)));
        return (mistakes.test("renew", SORTS_ITS_REPLIES) ? replies.sorted() : replies).toList();
    }

    private static Renewal.Answer renewOne(Step step, Renewal renewal) {
        Optional<Row> running = step.owned(renewal.hold(), Set.of(RUNNING));
        running.ifPresent(row -> {
            Instant start = step.makes(ADDS_TO_THE_LEASE) ? step.endOfLease(row) : step.now();
            step.write(row.hold().owner(), start.plus(renewal.lease()));
            touchByMistake(step, row);
        });
        return running.isPresent() ? Renewal.Answer.CONFIRMED : Renewal.Answer.LOST;
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        Set<Row.State> states = hold.fence().isEmpty() ? ANY_STATE : Set.of(RUNNING);
        return transition(
                "complete",
                true,
                step -> step.makes(ACCEPTS_A_PURGED_RECORD)
                                && step.read(hold.digest()).isEmpty()
                        ? Transition.APPLIED
                        : finish(step, hold, states, completion));
    }

    @Override
    public Transition completeApart(Hold hold, Completion completion) {
        return transition("completeApart", false, step -> {
            Transition reply = finish(step, hold, Set.of(RUNNING), completion);
            return isRepetition(step, hold, reply) ? Transition.APPLIED : reply;
        });
    }

    @Override
    public Transition release(Hold hold) {
        return transition("release", false, step -> {
            Transition reply = finish(step, hold, Set.of(RUNNING, RELEASED), Completion.FREE);
            return isRepetition(step, hold, reply) ? Transition.ALREADY_COMPLETED : reply;
        });
    }

    @Override
    public Transition revoke(Hold hold) {
        return transition("revoke", false, step -> finish(step, hold, ANY_STATE, Completion.FREE));
    }

    private static boolean isRepetition(Step step, Hold hold, Transition reply) {
        return reply == Transition.NOT_OWNER
                && step.owned(hold, ANY_STATE).isPresent()
                && !step.makes(REJECTS_A_REPETITION);
    }

    private static Transition finish(Step step, Hold hold, Set<Row.State> states, Completion completion) {
        return written(step, step.owned(hold, states).map(row -> completed(step, row, completion)));
    }

    private static Row completed(Step step, Row row, Completion completion) {
        Optional<Bytes> outcome =
                completion.outcome().filter(bytes -> bytes.length() > 0 || !step.makes(RELEASES_AT_AN_EMPTY_OUTCOME));
        if (outcome.isEmpty()) {
            return row.with(
                    step.makes(SUCCEEDS_WITHOUT_AN_OUTCOME) ? SUCCEEDED : RELEASED, row.until(), Row.NO_OUTCOME);
        }
        return row.with(SUCCEEDED, step.fromNow(completion.retention()), step.transfer(outcome.get()));
    }

    private static Transition written(Step step, Optional<Row> changed) {
        changed.ifPresent(step::write);
        return changed.isPresent() ? Transition.APPLIED : Transition.NOT_OWNER;
    }

    @Override
    public Transition amend(Hold hold, Bytes outcome) {
        return transition("amend", true, step -> replaceOutcome(step, hold, outcome));
    }

    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        return transition("amendApart", false, step -> replaceOutcome(step, hold, outcome));
    }

    private static Transition replaceOutcome(Step step, Hold hold, Bytes outcome) {
        return written(step, step.owned(hold, Set.of(SUCCEEDED)).map(row -> {
            Instant until = step.makes(RESETS_THE_RETENTION) ? step.fromNow(Duration.ofHours(1)) : row.until();
            return row.with(row.state(), until, step.transfer(outcome));
        }));
    }

    @Override
    public Optional<JobRecords> jobRecords() {
        return Optional.of(this::expireIf);
    }

    private Transition expireIf(Digest digest, Predicate<JobRecords.Run> isOver, boolean joins) {
        Optional<JobRecords.Run> run =
                atomically("jobRecords", joins, failure -> Optional.empty(), step -> lastRun(step, digest));
        if (run.isPresent() && !isOver.test(run.get()) && !mistakes.test("jobRecords", IGNORES_THE_PREDICATE)) {
            return Transition.NOT_OWNER;
        }
        return transition("jobRecords", joins, step -> {
            run.map(over -> new Hold(digest, Fingerprint.NONE, over.owner(), OptionalLong.empty()))
                    .ifPresent(hold -> finish(step, hold, Set.of(SUCCEEDED), Completion.FREE));
            return Transition.APPLIED;
        });
    }

    private static Optional<JobRecords.Run> lastRun(Step step, Digest digest) {
        return step.read(digest)
                .filter(row -> step.isIn(Set.of(SUCCEEDED), row))
                .map(row -> new JobRecords.Run(
                        row.hold().owner(),
                        step.transfer(row.outcome()),
                        step.until(row.until()),
                        step.until(row.since()).negated()));
    }

    @Override
    public Transition doubt(Hold hold, Doubt reason, Duration askAfter) {
        deleteByMistake("doubt", hold.digest());
        return IdempotencyStore.super.doubt(hold, reason, askAfter);
    }

    @Override
    public boolean committed(Hold hold, Completion completion) {
        deleteByMistake("committed", hold.digest());
        return false;
    }

    @Override
    public void rolledBack(Hold hold) {
        deleteByMistake("rolledBack", hold.digest());
    }

    @Override
    public void renewed(List<Renewal> confirmed) {
        confirmed.forEach(renewal -> deleteByMistake("renewed", renewal.hold().digest()));
    }

    private void deleteByMistake(String method, Digest digest) {
        if (mistakes.test(method, DELETES_THE_RECORD)) {
            database.committed.remove(digest);
        }
    }

    void purge() {
        Duration margin = Duration.ofDays(mistakes.test("purge", PURGES_WITHOUT_A_MARGIN) ? 0 : 1);
        Instant limit = database.now().minus(margin);
        database.committed
                .values()
                .removeIf(value -> value instanceof Row row && row.until().isBefore(limit));
    }
}
