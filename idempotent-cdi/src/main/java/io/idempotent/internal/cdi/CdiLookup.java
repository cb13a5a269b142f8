// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.IdempotencyEvent;
import io.idempotent.Reconciles;
import io.idempotent.internal.attempt.EventPublisher;
import io.idempotent.internal.platform.EventLoop;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Asks the server: CDI, JNDI, and whether a thread may wait. */
final class CdiLookup implements ServerLookup {
    private static final EventLoop EVENT_LOOP = new EventLoop();

    private final Instance<Object> beans;
    private final BeanContainer container;

    CdiLookup(Instance<Object> beans, BeanContainer container) {
        this.beans = beans;
        this.container = container;
    }

    /** How many reconcilers an operation has: one, none, or more than one can choose from. */
    int reconcilers(String operation) {
        Instance<Reconciler> found = reconciler(operation);
        if (found.isAmbiguous()) {
            return 2;
        }
        return found.isUnsatisfied() ? 0 : 1;
    }

    private Instance<Reconciler> reconciler(String operation) {
        return beans.select(Reconciler.class, Reconciles.Literal.of(operation));
    }

    /** Asks the reconciler in a request context, which its beans may need: a thread in the background has none. */
    Verdict reconcile(DoubtfulAttempt attempt) throws Exception {
        return inRequestContext(() -> reconcileInContext(attempt));
    }

    /** Activates a request context for some work, unless the thread has one. */
    <T> T inRequestContext(Callable<T> work) throws Exception {
        RequestContextController context =
                beans.select(RequestContextController.class).get();
        boolean opened = context.activate();
        try {
            return work.call();
        } finally {
            if (opened) {
                context.deactivate();
            }
        }
    }

    private Verdict reconcileInContext(DoubtfulAttempt attempt) throws Exception {
        Instance.Handle<Reconciler> handle = reconciler(attempt.operation()).getHandle();
        try {
            return handle.get().reconcile(attempt);
        } finally {
            if (handle.getBean().getScope().equals(Dependent.class)) {
                handle.destroy();
            }
        }
    }

    /** Whether there is any bean of a type, or several. */
    boolean has(Class<?> type) {
        return !beans.select(type, Any.Literal.INSTANCE).isUnsatisfied();
    }

    BeanContainer container() {
        return container;
    }

    /**
     * Tells the application's observers of events: who they are is known once it is deployed, and does not change.
     *
     * @param monitors are notified before them
     * @param last is notified after them
     */
    EventPublisher events(
            List<Consumer<IdempotencyEvent>> monitors, Optional<? extends Consumer<IdempotencyEvent>> last) {
        List<Consumer<IdempotencyEvent>> receivers = new ArrayList<>(monitors);
        IdempotencyEvent example =
                new IdempotencyEvent(IdempotencyEvent.Outcome.EXECUTED, "", Optional.empty(), Duration.ZERO);
        if (!container.resolveObserverMethods(example).isEmpty()) {
            Event<IdempotencyEvent> observers = container.getEvent().select(IdempotencyEvent.class);
            receivers.add(observers::fire);
        }
        last.ifPresent(receivers::add);
        return receivers.stream()
                .map(CdiLookup::asGuest)
                .reduce(Consumer::andThen)
                .map(all -> new EventPublisher(Optional.of(all), System::nanoTime))
                .orElse(EventPublisher.NONE);
    }

    /** What an observer throws must not change what the call does. */
    private static Consumer<IdempotencyEvent> asGuest(Consumer<IdempotencyEvent> observer) {
        return event -> {
            try {
                observer.accept(event);
            } catch (RuntimeException | Error failure) {
                Warnings.log(
                        new Problem(
                                Message.OBSERVER_FAILED,
                                IdempotencyEvent.class.getName(),
                                "an observer failed; the call is not affected."),
                        failure);
            }
        };
    }

    @Override
    public <T> Optional<T> bean(Class<T> type) {
        Instance<T> usual = beans.select(type, Default.Literal.INSTANCE);
        return one(usual.isResolvable() ? usual : beans.select(type, Any.Literal.INSTANCE), type);
    }

    @Override
    public <T> Optional<T> bean(Class<T> type, String name) {
        return one(beans.select(type, NamedLiteral.of(name)), type);
    }

    private static <T> Optional<T> one(Instance<T> found, Class<T> type) {
        if (found.isAmbiguous()) {
            throw new IllegalStateException("There is more than one bean of type " + type.getName());
        }
        return found.isUnsatisfied() ? Optional.empty() : Optional.of(found.get());
    }

    /**
     * JNDI reports an absent name, an absent JNDI and a foreign thread alike. Names come from this library and its
     * settings, never from a caller.
     */
    @Override
    @SuppressWarnings("BanJNDI")
    public <T> Optional<T> jndi(Class<T> type, String name) {
        try {
            Object resource = new InitialContext().lookup(name);
            return Optional.ofNullable(resource).filter(type::isInstance).map(type::cast);
        } catch (NamingException absent) {
            return Optional.empty();
        }
    }

    /** Keeps a call off an event loop, whose threads serve all requests, so that none of them may wait for a store. */
    static void rejectEventLoop(String operation) {
        if (EVENT_LOOP.isCurrentThread()) {
            throw new Problem(
                            Message.ON_EVENT_LOOP,
                            "on the event loop",
                            "cannot block an event-loop thread, so nothing was done; add @Blocking of"
                                    + " io.smallrye.common.annotation to the method that receives the request, or let the"
                                    + " idempotent method return a Uni or a CompletionStage")
                    .refusal(operation);
        }
    }
}
