// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.sql.Connection;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;

import io.idempotent.it.scenarios.Database;
import io.idempotent.it.scenarios.callers.Route.Caller;
import io.idempotent.it.scenarios.callers.Route.Fault;
import io.idempotent.it.scenarios.callers.Route.Writes;
import org.jspecify.annotations.Nullable;

/** What every caller does within its transaction: it writes, calls, and writes again. */
@ApplicationScoped
public class Callers {
    @Inject
    Delivery delivery;

    @Inject
    Database database;

    @Inject
    Postings postings;

    @Inject
    Calls calls;

    @Inject
    XaFaults xaFaults;

    @Inject
    Event<Observers.Notice> notices;

    /** Runs in whichever transaction the thread has. */
    public void work() throws Exception {
        if (delivery.transaction().getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
            delivery.note("committed");
        } else {
            delivery.atCompletion(() -> {}, hasCommitted -> delivery.note(hasCommitted ? "committed" : "rolled back"));
        }
        try (Connection open = delivery.route().has(Writes.OPEN_CONNECTION) ? database.connection() : null) {
            write("before", open);
            xaFaults.around(this::call);
            if (delivery.transaction().getTransactionStatus() != Status.STATUS_MARKED_ROLLBACK) {
                write("after", open);
            }
        }
        if (delivery.route().has(Caller.AFTER_FAILURE)) {
            delivery.transaction().setRollbackOnly();
        } else if (!delivery.route().has(Caller.BEFORE_COMPLETION) && delivery.stages(Fault.CALLER_ROLLS_BACK)) {
            throw new StagedFailure();
        }
    }

    /** Runs in a transaction that it begins and ends. */
    public void workIn(UserTransaction transaction) throws Exception {
        transaction.begin();
        try {
            work();
        } catch (Exception failure) {
            transaction.rollback();
            throw failure;
        }
        transaction.commit();
    }

    private void write(String role, @Nullable Connection open) throws Exception {
        String item = delivery.item(role);
        if (open == null) {
            postings.write(item, delivery.order().number() % 2 == 0);
        } else {
            postings.write(item, open);
        }
        delivery.note("wrote " + item);
    }

    private void call() throws Exception {
        if (delivery.route().has(Caller.BEFORE_COMPLETION, Caller.AFTER_SUCCESS, Caller.AFTER_FAILURE)) {
            notices.fire(new Observers.Notice());
        } else if (delivery.order().fault() == Fault.EXCEPTION
                || delivery.route().hasIdempotentCaller()) {
            // An idempotent caller that went on would be done without its call.
            calls.call();
        } else {
            delivery.attempt("call", calls::call);
        }
    }
}
