// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.JobRecords;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/**
 * The durable store of {@code idempotent.store=custom}. It passes each step to the application's bean, and reports the
 * failed ones to {@link CustomStoreHealth}. It is no {@link LayeredStore}, so that no step bypasses it. Thread-safe.
 */
public final class CustomStore implements IdempotencyStore {
    private final IdempotencyStore bean;
    private final CustomStoreHealth health;

    public CustomStore(IdempotencyStore bean) {
        this.bean = bean;
        this.health = new CustomStoreHealth(bean);
    }

    public CustomStoreHealth health() {
        return health;
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        return runAcquisition("acquire", () -> bean.acquire(reservation));
    }

    @Override
    public Acquisition claim(Reservation reservation, Completion presumed) {
        return runAcquisition("claim", () -> bean.claim(reservation, presumed));
    }

    /** Lets an exception pass, because it may come from the predicate, which reads the client's request. */
    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return reportHealth("inspect", bean.inspect(digest, matches));
    }

    /**
     * Inspects a record for a call that can do without the reply, and reports no failure. That call may hold the last
     * connection of the store's pool, so that a probe would fail although the store is up.
     */
    public Acquisition inspectUnreported(Digest digest, Predicate<Fingerprint> matches) {
        return bean.inspect(digest, matches);
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        return runTransition("complete", () -> bean.complete(hold, completion));
    }

    @Override
    public Transition completeApart(Hold hold, Completion completion) {
        return runTransition("completeApart", () -> bean.completeApart(hold, completion));
    }

    @Override
    public Transition amend(Hold hold, Bytes outcome) {
        return runTransition("amend", () -> bean.amend(hold, outcome));
    }

    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        return runTransition("amendApart", () -> bean.amendApart(hold, outcome));
    }

    @Override
    public Transition release(Hold hold) {
        return runTransition("release", () -> bean.release(hold));
    }

    @Override
    public Transition revoke(Hold hold) {
        return runTransition("revoke", () -> bean.revoke(hold));
    }

    @Override
    public Optional<JobRecords> jobRecords() {
        return bean.jobRecords().map(this::watch);
    }

    private JobRecords watch(JobRecords records) {
        return (digest, isOver, inCallersTransaction) ->
                runTransition("expireIf", () -> records.expireIf(digest, isOver, inCallersTransaction));
    }

    /** Reports no failure, because a probe would delay the next renewals. */
    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        return bean.renew(renewals);
    }

    @Override
    public void renewed(List<Renewal> confirmed) {
        bean.renewed(confirmed);
    }

    @Override
    public boolean committed(Hold hold, Completion completion) {
        return bean.committed(hold, completion);
    }

    @Override
    public void rolledBack(Hold hold) {
        bean.rolledBack(hold);
    }

    @Override
    public boolean abortedByConflict(Throwable failure) {
        try {
            return bean.abortedByConflict(failure);
        } catch (RuntimeException thrown) {
            // This exception must not replace that of the batch's item.
            health.failed("abortedByConflict", thrown);
            return false;
        }
    }

    @Override
    public boolean completesInTransaction() {
        return bean.completesInTransaction();
    }

    private Acquisition runAcquisition(String name, Supplier<Acquisition> step) {
        Acquisition reply;
        try {
            reply = step.get();
        } catch (RuntimeException thrown) {
            reply = Acquisition.unavailable(thrown);
        }
        return reportHealth(name, reply);
    }

    private Acquisition reportHealth(String name, Acquisition reply) {
        if (reply instanceof Acquisition.Refused rejected && rejected.cause().isPresent()) {
            health.failed(name, rejected.cause().get());
        } else {
            health.responded();
        }
        return reply;
    }

    private Transition runTransition(String name, Supplier<Transition> step) {
        Transition reply;
        try {
            reply = step.get();
        } catch (RuntimeException thrown) {
            reply = Transition.unavailable(thrown);
        }
        reply.cause().ifPresent(cause -> health.failed(name, cause));
        return reply;
    }
}
