// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.IdempotencyEvent;
import io.idempotent.Reconciles;
import io.idempotent.internal.bridge.BorrowedBean;
import io.idempotent.internal.protocol.EventPublisher;
import io.idempotent.internal.server.quarkus.EventLoop;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Looks up CDI beans and JNDI resources, and checks whether the calling thread may block. */
public final class CdiLookup implements ServerLookup {
    private static final EventLoop EVENT_LOOP = new EventLoop();

    private final Instance<Object> beans;
    private final BeanContainer container;
    private final Map<Class<?>, Instance<?>> selections = new ConcurrentHashMap<>();

    public CdiLookup(Instance<Object> beans, BeanContainer container) {
        this.beans = beans;
        this.container = container;
    }

    /** Returns the number of {@link Reconciler} beans for an operation: 0, 1, or 2 if the choice is ambiguous. */
    public int reconcilers(String operation) {
        Instance<Reconciler> found = selectReconciler(operation);
        if (found.isAmbiguous()) {
            return 2;
        }
        return found.isUnsatisfied() ? 0 : 1;
    }

    private Instance<Reconciler> selectReconciler(String operation) {
        return beans.select(Reconciler.class, Reconciles.Literal.of(operation));
    }

    /**
     * Calls the application's reconciler in a request context, which its beans may need and a background thread lacks.
     */
    public Verdict reconcile(DoubtfulAttempt attempt) throws Exception {
        return inRequestContext(() -> reconcileInContext(attempt));
    }

    /** Runs the work in a request context, which is activated unless the thread already has one. */
    public <T> T inRequestContext(Callable<T> work) throws Exception {
        try (BorrowedBean<RequestContextController> controller = new BorrowedBean<>(
                container, RequestContextController.class, beans.select(RequestContextController.class))) {
            RequestContextController context = controller.get();
            boolean opened = context.activate();
            try {
                return work.call();
            } finally {
                if (opened) {
                    context.deactivate();
                }
            }
        }
    }

    private Verdict reconcileInContext(DoubtfulAttempt attempt) throws Exception {
        try (BorrowedBean<Reconciler> reconciler =
                new BorrowedBean<>(container, Reconciler.class, selectReconciler(attempt.operation()))) {
            return reconciler.get().reconcile(attempt);
        }
    }

    /** Returns whether at least one bean has the given type, with any qualifier. */
    @Override
    public boolean has(Class<?> type) {
        return !beans.select(type, Any.Literal.INSTANCE).isUnsatisfied();
    }

    public BeanContainer container() {
        return container;
    }

    /**
     * Creates the publisher that fires events to the application's observers. The observers are resolved once, since
     * they do not change after deployment.
     *
     * @param monitors the receivers that are notified before the observers
     */
    public EventPublisher events(List<Consumer<IdempotencyEvent>> monitors) {
        List<Consumer<IdempotencyEvent>> receivers = new ArrayList<>(monitors);
        IdempotencyEvent example =
                new IdempotencyEvent(IdempotencyEvent.Outcome.EXECUTED, "", Optional.empty(), Duration.ZERO);
        if (!container.resolveObserverMethods(example).isEmpty()) {
            Event<IdempotencyEvent> observers = container.getEvent().select(IdempotencyEvent.class);
            receivers.add(observers::fire);
        }
        return receivers.stream()
                .map(CdiLookup::withExceptionsLogged)
                .reduce(Consumer::andThen)
                .map(all -> new EventPublisher(Optional.of(all), System::nanoTime))
                .orElse(EventPublisher.NONE);
    }

    /**
     * Wraps an observer so that its exceptions are only logged, because they must not change the outcome of the call.
     */
    private static Consumer<IdempotencyEvent> withExceptionsLogged(Consumer<IdempotencyEvent> observer) {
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
        return getIfUnambiguous(selectCandidates(type), type);
    }

    /** Returns all beans of a type. */
    public <T> List<T> all(Class<T> type) {
        return beans.select(type, Any.Literal.INSTANCE).stream().toList();
    }

    /** Returns one of the library's own beans. The container throws if that bean is missing. */
    public <T> T required(Class<T> type) {
        return beans.select(type).get();
    }

    /** Returns whether {@link #bean(Class)} would find a bean, and creates no instance. */
    public boolean hasOne(Class<?> type) {
        return selectCandidates(type).isResolvable();
    }

    @Override
    public boolean hasInstance(Class<?> type) {
        return hasOne(type)
                && findInstance(selectCandidates(type).getHandle().getBean()).isPresent();
    }

    /** Returns the instances that the container already has of all beans of this type, with any qualifier. */
    public List<Object> findInstances(Class<?> type) {
        return container.getBeans(type, Any.Literal.INSTANCE).stream()
                .flatMap(bean -> findInstance(bean).stream())
                .toList();
    }

    private Optional<Object> findInstance(Bean<?> bean) {
        try {
            return Optional.ofNullable(container.getContext(bean.getScope()).get(bean));
        } catch (ContextNotActiveException outsideItsScope) {
            return Optional.empty();
        }
    }

    /** Reads a value from that bean, for a lookup that is repeated. A dependent bean is destroyed afterwards. */
    public <T, R> Optional<R> read(Class<T> type, Function<T, Optional<R>> reader) {
        @SuppressWarnings("unchecked") // Each selection is stored under its own type.
        Instance<T> found = (Instance<T>) selections.computeIfAbsent(type, this::selectCandidates);
        if (found.isUnsatisfied()) {
            return Optional.empty();
        }
        try (BorrowedBean<T> bean = new BorrowedBean<>(container, type, found)) {
            return reader.apply(bean.get());
        }
    }

    private <T> Instance<T> selectCandidates(Class<T> type) {
        Instance<T> usual = beans.select(type, Default.Literal.INSTANCE);
        return usual.isResolvable() ? usual : beans.select(type, Any.Literal.INSTANCE);
    }

    @Override
    public <T> Optional<T> bean(Class<T> type, String name) {
        return getIfUnambiguous(beans.select(type, NamedLiteral.of(name)), type);
    }

    private static <T> Optional<T> getIfUnambiguous(Instance<T> found, Class<T> type) {
        if (found.isAmbiguous()) {
            throw new IllegalStateException("There is more than one bean of type " + type.getName());
        }
        return found.isUnsatisfied() ? Optional.empty() : Optional.of(found.get());
    }

    /**
     * Looks up a resource, and returns empty on any naming error. JNDI reports an unknown name, a missing JNDI provider
     * and an unmanaged thread in the same way. The names come from this library and its settings, never from a caller.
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

    /** Returns whether the calling thread runs in an application server, which binds the application's name in JNDI. */
    public boolean isInServer() {
        return jndi(Object.class, "java:app/AppName").isPresent();
    }

    /** Rejects a call on an event-loop thread. Such a thread serves many requests, so it must not wait for a store. */
    public static void rejectEventLoop(String operation) {
        if (EVENT_LOOP.isCurrentThread()) {
            throw new Problem(
                            Message.ON_EVENT_LOOP,
                            "on the event loop",
                            "cannot block an event-loop thread, so the call did not run; add @Blocking of"
                                    + " io.smallrye.common.annotation to the method that receives the request, or let the"
                                    + " idempotent method return a Uni or a CompletionStage")
                    .refusal(operation);
        }
    }
}
