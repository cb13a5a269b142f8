// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

import io.idempotent.AfterCommitTasks;

/** Right and wrong programs. Each name begins with the verdict that the program deserves. */
@RequestScoped
public class Programs {
    @EJB
    Desk desk;

    @EJB
    Books books;

    @Inject
    Callee callee;

    @EJB
    Facade facade;

    @EJB
    Office office;

    @EJB
    Basket basket;

    @EJB
    Basket secondBasket;

    @EJB(beanName = "audited")
    Journal audited;

    @EJB(beanName = "ManualJournal")
    Journal manual;

    @Inject
    AfterCommitTasks afterCommit;

    @Inject
    Event<Office.Placed> events;

    public Map<String, Step> listAll() {
        Map<String, Step> all = new TreeMap<>();
        addAttributes(all);
        addRollbacks(all);
        addLaterWork(all);
        addKindsOfBeans(all);
        return all;
    }

    private void addAttributes(Map<String, Step> all) {
        all.put("safe-insert", place(books::book));
        all.put("safe-update", place(books::sell));
        all.put("safe-caller-with-transaction", order -> callee.required(order, place(books::book)));
        all.put("safe-mandatory", place(order -> callee.mandatory(order, books::book)));
        all.put("safe-supports", place(order -> callee.supports(order, books::book)));
        all.put("safe-callee-with-key", place(order -> desk.placeAlone(order, books::book)));
        all.put("safe-self-invocation", place(order -> callee.callThis(order, books::book)));
        all.put("safe-inherited-method", place(facade::bookInherited));
        // Called through the generic superclass, this method would lose its attribute on Payara, but not on WildFly.
        all.put("unsafe-overridden-method", place(facade::bookOverridden));
        all.put("unsafe-requires-new", place(order -> callee.requiresNew(order, books::sell)));
        all.put("unsafe-not-supported", place(order -> callee.notSupported(order, books::book)));
        all.put("unsafe-business-object", place(order -> callee.callBusinessObject(order, books::book)));
        all.put("untestable-never", place(order -> callee.never(order, books::book)));
        all.put("untestable-mandatory", order -> callee.mandatory(order, place(books::book)));
    }

    private void addRollbacks(Map<String, Step> all) {
        all.put("unsafe-checked-exception", failAlone(new IOException(), IOException.class));
        all.put("unsafe-application-exception", failAlone(new Failures.Inheriting(), Failures.Inheriting.class));
        all.put("unsafe-exception-in-descriptor", failAlone(new Failures.InDescriptor(), Failures.InDescriptor.class));
        all.put("safe-exception-with-rollback", failAlone(new Failures.RollingBack(), Failures.RollingBack.class));
        all.put("safe-exception-not-inherited", failAlone(new Failures.Disinherited(), EJBException.class));
        all.put("safe-system-exception", failAlone(new IllegalStateException(), EJBException.class));
        all.put("safe-joined-application-exception", failJoined(new Failures.Committing(), Failures.Committing.class));
        all.put("untestable-joined-system-exception", failJoined(new IllegalStateException(), EJBException.class));
        all.put("untestable-rollback-only", place(order -> callee.rollBack(order, books::book)));
        all.put("safe-rollback-only", place(order -> {
            callee.rollBackAlone(order, books::book);
            books.book(order);
        }));
    }

    private void addLaterWork(Map<String, Step> all) {
        all.put(
                "unsafe-asynchronous",
                place(order -> callee.start(order, books::book).get()));
        all.put("safe-asynchronous-after-commit", place(order -> afterCommit.run(() -> startBooking(order))));
        all.put("safe-task-after-commit", place(order -> afterCommit.run(() -> books.book(order))));
        all.put("safe-observer", place(order -> events.fire(new Office.Placed(order, TransactionPhase.AFTER_SUCCESS))));
        all.put(
                "unsafe-observer",
                place(order -> events.fire(new Office.Placed(order, TransactionPhase.AFTER_COMPLETION))));
    }

    private void addKindsOfBeans(Map<String, Step> all) {
        all.put("safe-singleton", office::place);
        all.put("safe-own-event", order -> office.placeWithOwnEvent(order, TransactionPhase.AFTER_SUCCESS));
        all.put("unsafe-own-event", order -> office.placeWithOwnEvent(order, TransactionPhase.IN_PROGRESS));
        all.put("unsafe-interceptor", desk::placeAudited);
        all.put("unsafe-excluded-interceptors", place(audited::write));
        all.put("unsafe-bean-managed", place(manual::write));
        all.put("unsafe-stateful-field", place(order -> basket.empty(order, books::book)));
        all.put("unsafe-stateful-removed", order -> secondBasket.checkOut(order, place(books::book)));
    }

    private Step place(Step body) {
        return order -> desk.place(order, body);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The assertion waits for the booking.
    private void startBooking(String order) {
        try {
            callee.start(order, books::book);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** A callee books in its own transaction and throws. Its caller books instead, so the callee must roll back. */
    private Step failAlone(Exception thrown, Class<?> caught) {
        return place(order -> {
            runCatching(caught, order, any -> callee.requiresNew(order, bookAndThrow(thrown)));
            books.book(order);
        });
    }

    private Step failJoined(Exception thrown, Class<?> caught) {
        return place(order -> runCatching(caught, order, any -> callee.required(order, bookAndThrow(thrown))));
    }

    private Step bookAndThrow(Exception failure) {
        return order -> {
            books.book(order);
            throw failure;
        };
    }

    private static void runCatching(Class<?> caught, String order, Step step) throws Exception {
        try {
            step.run(order);
        } catch (Exception failure) {
            if (!caught.isInstance(failure)) {
                throw failure;
            }
        }
    }
}
