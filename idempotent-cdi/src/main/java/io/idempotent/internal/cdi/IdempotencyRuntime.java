// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.util.TypeLiteral;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;

import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyRecords;
import io.idempotent.OperationBuilder;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.attempt.Attempt;
import io.idempotent.internal.attempt.OpenRequests;
import io.idempotent.internal.call.Drivers;
import io.idempotent.internal.deployment.Components;
import io.idempotent.internal.deployment.Modules;
import io.idempotent.internal.deployment.RetainedBeans;
import io.idempotent.internal.memory.MemoryStore;
import io.idempotent.internal.platform.GlassFish;
import io.idempotent.internal.platform.Helidon;
import io.idempotent.internal.platform.Quarkus;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.tx.CallingComponent;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.RunningRequests;
import org.jspecify.annotations.Nullable;

/** The library within one application: started with it, stopped with it. It makes what applications inject. Thread-safe. */
@ApplicationScoped
public class IdempotencyRuntime {
    private final Optional<Instance<Object>> beans;
    private final Optional<BeanContainer> container;
    private volatile @Nullable Bootstrap started;
    private volatile @Nullable ContainerTransactions transactions;
    private volatile Optional<Components> components = Optional.empty();
    private volatile boolean isUnused;
    private volatile boolean awaitsServlets;
    private volatile boolean rejectsRequests;
    private volatile Runnable removeShutdownHandler = () -> {};

    /** For client proxies. */
    protected IdempotencyRuntime() {
        this.beans = Optional.empty();
        this.container = Optional.empty();
    }

    /**
     * For the container.
     *
     * @param beans selects beans of any type. As an {@code Instance<Object>} it would keep Quarkus from removing unused
     *     beans, and {@link BeanContainer#createInstance} would never destroy the dependent ones
     * @param container knows who observes events
     */
    @Inject
    @SuppressWarnings("unchecked") // Only select(type) is called, which replaces the required type.
    public IdempotencyRuntime(@Any Instance<RetainedBeans> beans, BeanContainer container) {
        this.beans = Optional.of((Instance<Object>) (Instance<?>) beans);
        this.container = Optional.of(container);
    }

    /** See {@link Discovery}. */
    void deployed(Components all) {
        components = Optional.of(all);
    }

    /** Early, so that what the application does at its own start can be intercepted. */
    void start(
            @Observes @Initialized(ApplicationScoped.class) @Priority(Interceptor.Priority.LIBRARY_BEFORE)
                    Object application) {
        if (!isBuiltEarlier()) {
            awaitsServlets = GlassFish.firesStartupEarly(new CdiLookup(beans.orElseThrow(), container.orElseThrow()))
                    || (ServerLookup.hasClass("jakarta.servlet.ServletContext")
                            && ServletStartup.register(application));
            startOnce();
        }
    }

    /** The later start, for servers that have no datasource before. */
    void startUp(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) Startup event) {
        startOnce();
    }

    /** After the application's own observers, which may migrate its database. */
    void afterStartup(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
        if (awaitsServlets) {
            return;
        }
        try {
            startOnce().ifPresent(Bootstrap::applicationStarted);
        } catch (RuntimeException failed) {
            // A container that fails to start does not destroy its beans.
            stop();
            throw failed;
        }
    }

    /**
     * See {@link ServletStartup}. A failure does not stop the library: some servers go on without the servlet, and the checks are then
     * repeated. Public, like {@link #deliver}.
     */
    public void servletsInitialized() {
        startOnce().ifPresent(Bootstrap::applicationStarted);
    }

    /** See {@link ServletStartup}. Other servers may call that listener before the application's own. */
    public void listenersInitialized() {
        if (GlassFish.firesStartupEarly(new CdiLookup(beans.orElseThrow(), container.orElseThrow()))) {
            servletsInitialized();
        }
    }

    /** Quarkus fires the first event while it prepares beans that depend on the settings of the run. */
    private boolean isBuiltEarlier() {
        return Quarkus.isArc(container.orElseThrow());
    }

    Drivers drivers() {
        return started().drivers();
    }

    /** See {@link InterceptedObservers}. Public, since Weld's client proxy does what is needed for public methods only. */
    public void deliver(Runnable notification) {
        notification.run();
    }

    /** Only for operations that want a transaction of ours. */
    ContainerTransactions transactions() {
        ContainerTransactions known = transactions;
        if (known == null) {
            known = beans.orElseThrow().select(ContainerTransactions.class).get();
            transactions = known;
        }
        return known;
    }

    /**
     * Runs a call apart from what its caller has left on the thread. Narayana would let {@code REQUIRED} join a transaction
     * that has committed, so the call of an {@code AFTER_SUCCESS} observer would run without one.
     */
    <T extends @Nullable Object> T separated(Warnings warnings, TransactionBoundary boundary, Callable<T> call)
            throws Exception {
        if (CallingComponent.leavesConnectionBehind(boundary)) {
            warnings.once(
                    Message.CALLER_HAS_OPEN_CONNECTION,
                    "its caller has an open connection, which stays in the caller's transaction. If the call writes"
                            + " through it, a rollback there loses work that is recorded as done. Let the call get"
                            + " its own connection from the DataSource; if it does, or uses JPA, nothing is wrong");
        }
        return CallingComponent.around(
                boundary,
                () -> boundary == TransactionBoundary.REQUIRED
                                && started().isAfterCommit().getAsBoolean()
                        ? new OwnTransactions(transactions()).suspending(call)
                        : call.call());
    }

    CallFactory callFactory() {
        return started().operations().callFactory();
    }

    /**
     * The records under {@code idempotent.store=memory}, for tests.
     *
     * @return the store; empty if another one holds the records
     */
    public Optional<MemoryStore> memory() {
        return started().operations().memory();
    }

    /** Also of a module whose beans the library does not see, as that of a WAR from the lib directory of an EAR. */
    boolean isBean(Class<?> type) {
        Instance<Object> known = beans.orElseThrow();
        return components.filter(all -> all.intercepted().contains(type)).isPresent()
                || !known.select(type).isUnsatisfied()
                || isBean(type, container.orElseThrow())
                || new CdiLookup(known, container.orElseThrow())
                        .jndi(BeanContainer.class, "java:comp/BeanManager")
                        .filter(module -> isBean(type, module))
                        .isPresent();
    }

    /** An EJB with a business interface is known by that alone. */
    private static boolean isBean(Class<?> type, BeanContainer module) {
        return !module.getBeans(type).isEmpty()
                || Arrays.stream(type.getInterfaces())
                        .flatMap(view -> module.getBeans(view).stream())
                        .anyMatch(bean -> bean.getBeanClass() == type);
    }

    /** Whether the calling thread runs in an application server, which tells the name of its application. */
    boolean isInServer() {
        return new CdiLookup(beans.orElseThrow(), container.orElseThrow())
                .jndi(Object.class, "java:app/AppName")
                .isPresent();
    }

    DeployedApplication application() {
        return new DeployedApplication(new CdiLookup(beans.orElseThrow(), container.orElseThrow()), components);
    }

    Bootstrap started() {
        Bootstrap known = started;
        return known != null ? known : startOnce().orElseThrow(() -> Bootstrap.NO_STORE.refusal("startup"));
    }

    /** Also if a call comes before the start event, as from another bean's start. */
    private synchronized Optional<Bootstrap> startOnce() {
        if (started == null && !isUnused) {
            DeployedApplication application = application();
            started = Modules.in(application.configuredModule(), () -> Bootstrap.start(application))
                    .orElse(null);
            isUnused = started == null;
            if (!isUnused) {
                removeShutdownHandler = Helidon.beforeServerStops(this::beforeServerStops);
            }
        }
        return Optional.ofNullable(started);
    }

    /** Runs after the application's own observers, which may tell a long job to end. */
    void shutDown(@Observes @Priority(Integer.MAX_VALUE) Shutdown event) {
        awaitRunningCalls();
    }

    /** See {@link ServletStartup}. It is public for the same reason as {@link #deliver}. */
    public void awaitRunningCalls() {
        shutdown().ifPresent(GracefulShutdown::awaitBegun);
    }

    /** See {@link Helidon}. A job may end only after the application's observers have run, so the later wait covers jobs. */
    private void beforeServerStops() {
        rejectsRequests = true;
        shutdown().ifPresent(GracefulShutdown::awaitBegunExceptJobs);
    }

    /** By now, messaging connectors have stopped. The beans, among them datasources, are destroyed next. */
    void beforeDestroyed(
            @Observes @BeforeDestroyed(ApplicationScoped.class) @Priority(Integer.MAX_VALUE) Object application) {
        shutdown().ifPresent(GracefulShutdown::awaitIdle);
    }

    /** Is empty if the library has not started. */
    private Optional<GracefulShutdown> shutdown() {
        return Optional.ofNullable(started).map(Bootstrap::shutdown);
    }

    /** Has no scope, so that the JAX-RS runtime can use the bean even if it stops after CDI. */
    @Produces
    RunningRequests runningRequests() {
        return new RunningRequests() {
            @Override
            public Request begin() {
                // Nothing waits for a request that begins before the library has started.
                return shutdown()
                        .map(GracefulShutdown::requests)
                        .orElseGet(OpenRequests::new)
                        .begin();
            }

            @Override
            public void await() {
                shutdown().ifPresent(GracefulShutdown::awaitRequests);
            }

            @Override
            public boolean rejectsNew() {
                return rejectsRequests;
            }
        };
    }

    @PreDestroy
    synchronized void stop() {
        Bootstrap known = started;
        if (known != null) {
            known.close();
        }
        removeShutdownHandler.run();
    }

    // What applications inject. The library starts with the first use of one of these, if it has not started before.

    @Produces
    @ApplicationScoped
    IdempotencyContext context() {
        return new RunningContext(this::innermost);
    }

    /** To ask does not start the library: before, no attempt runs. */
    private Optional<Attempt> innermost() {
        return Optional.ofNullable(started).flatMap(known -> known.drivers().innermost());
    }

    @Produces
    @ApplicationScoped
    DocumentNumbers numbers() {
        return series -> started()
                .numbers()
                .orElseThrow(() -> new IllegalStateException(
                        "Document numbers need idempotent.datasource, which idempotent.store=memory does not use"))
                .next(series);
    }

    @Produces
    @ApplicationScoped
    IdempotencyRecords records() {
        return started()
                .records()
                .orElseThrow(() -> new IllegalStateException(
                        "Records for operators need idempotent.datasource, which idempotent.store=memory does not use"))
                .get();
    }

    @Produces
    @ApplicationScoped
    Monitoring monitoring() {
        return startOnce().map(Bootstrap::monitoring).orElseGet(Bootstrap::withoutStores);
    }

    @Produces
    @ApplicationScoped
    Idempotency idempotency() {
        return new Idempotency() {
            @Override
            public OperationBuilder<Void> operation(String name) {
                return builder(name, Void.class);
            }

            @Override
            public <T> OperationBuilder<T> operation(String name, Class<T> result) {
                return builder(name, result);
            }

            @Override
            public <T> OperationBuilder<T> operation(String name, TypeLiteral<T> result) {
                return builder(name, result.getType());
            }

            private <T> OperationBuilder<T> builder(String name, Type result) {
                return new OperationBuilder<>(
                        name,
                        (members, boundary) -> new DefinedOperation<>(
                                IdempotencyRuntime.this,
                                started().operations().of(members, result, boundary),
                                result != Void.class));
            }
        };
    }

    /**
     * The context of an attempt.
     *
     * @param attempt which one: the one that runs on the calling thread, or always the same
     */
    private record RunningContext(Supplier<Optional<Attempt>> attempt) implements IdempotencyContext {
        @Override
        public boolean isActive() {
            return attempt.get().isPresent();
        }

        private Attempt present() {
            return attempt.get()
                    .orElseThrow(() -> new IllegalStateException("No @Idempotent method runs on this thread"));
        }

        @Override
        public String operation() {
            return present().call().operation().name();
        }

        @Override
        public boolean isOwner() {
            return present().isOwner();
        }

        @Override
        public OptionalLong fence() {
            return present().fence();
        }

        @Override
        public String childKey(String name) {
            if (name.isBlank()) {
                throw new IllegalArgumentException("A child key needs a name that is not blank");
            }
            return present().childKey(name);
        }

        @Override
        public void markNotDone() {
            present().markNotDone();
        }

        @Override
        public IdempotencyContext capture() {
            Optional<Attempt> captured = Optional.of(present());
            return new RunningContext(() -> captured);
        }
    }
}
