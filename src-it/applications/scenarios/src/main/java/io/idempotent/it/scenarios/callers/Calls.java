// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.it.scenarios.callers.Route.Call;
import io.idempotent.it.scenarios.callers.Route.Fault;

/** Makes the call of a {@link Route}, and has its business logic. */
@ApplicationScoped
public class Calls {
    @Inject
    Delivery delivery;

    @Inject
    Postings postings;

    @Inject
    Methods methods;

    @Inject
    XaFaults xaFaults;

    @Inject
    Idempotency idempotency;

    @Inject
    DocumentNumbers numbers;

    @Inject
    Instance<Ejbs> ejbs;

    void call() throws Exception {
        String event = delivery.order().event();
        Call call = delivery.route().call();
        switch (call) {
            case REQUIRED -> methods.required(event);
            case CLAIMED -> methods.claimed(event);
            case REQUIRES_NEW -> methods.requiresNew(event);
            case NOT_SUPPORTED -> methods.notSupported(event);
            case BUILT_REQUIRED -> run(TransactionBoundary.REQUIRED, event);
            case BUILT_REQUIRES_NEW -> run(TransactionBoundary.REQUIRES_NEW, event);
            case BUILT_NOT_SUPPORTED -> run(TransactionBoundary.NOT_SUPPORTED, event);
            case BATCH -> {
                IdempotentOperation<Void> batch = built(TransactionBoundary.REQUIRED);
                batch.runBatch(List.of(event), batch::key, this::book);
            }
            case EJB_REQUIRED, EJB_REQUIRES_NEW -> ejbs.get().call(call, event);
            case DOCUMENT_NUMBER -> numbers.next("callers");
            case NONE -> {}
        }
    }

    private void run(TransactionBoundary boundary, String event) throws Exception {
        built(boundary).key(event).run(() -> book(event));
    }

    private IdempotentOperation<Void> built(TransactionBoundary boundary) {
        return idempotency
                .operation("callers-built-" + boundary)
                .transaction(boundary)
                .recovery(Recovery.RETRY)
                .build();
    }

    /** Writes the row of the event. Without a transaction to undo that, the fault comes first. */
    public void book(String event) throws Exception {
        boolean fails = delivery.stages(Fault.EXCEPTION, Fault.CAUGHT_EXCEPTION);
        if (!fails || delivery.route().booksInTransaction()) {
            postings.write(event, delivery.order().number() % 4 < 2);
        }
        if (fails) {
            throw new StagedFailure();
        }
        xaFaults.inCall();
        if (delivery.stages(Fault.FAILED_COMMIT)) {
            delivery.atCompletion(
                    () -> {
                        throw new StagedFailure();
                    },
                    hasCommitted -> {});
        }
    }

    /** Makes another call after the caller has ended. It shows what the first one has left on the thread. */
    public void further(String role) {
        delivery.attempt("further", () -> {
            methods.further(delivery.item(role));
            delivery.note("booked " + delivery.item(role));
        });
    }
}
