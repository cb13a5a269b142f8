// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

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
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;

import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyRecords;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.attempt.Attempt;
import io.idempotent.internal.attempt.RunningContext;
import io.idempotent.internal.attempt.SecondDatasource;
import io.idempotent.internal.call.Drivers;
import io.idempotent.internal.changes.DeployedOperation;
import io.idempotent.internal.deployment.BeanMethod;
import io.idempotent.internal.deployment.Components;
import io.idempotent.internal.deployment.DatasourceDeclarations;
import io.idempotent.internal.deployment.Modules;
import io.idempotent.internal.deployment.RetainedBeans;
import io.idempotent.internal.memory.MemoryStore;
import io.idempotent.internal.monitoring.LateMonitoring;
import io.idempotent.internal.platform.GlassFish;
import io.idempotent.internal.platform.Helidon;
import io.idempotent.internal.platform.Quarkus;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.shutdown.GracefulShutdown;
import io.idempotent.internal.shutdown.ShutdownRequests;
import io.idempotent.internal.tx.CallingComponent;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.RunningRequests;
import org.jspecify.annotations.Nullable;

/**
 * Starts the library with its application, stops it with the application, and produces the beans that applications
 * inject. Thread-safe.
 */
@ApplicationScoped
public class IdempotencyRuntime {
    private final Optional<Instance<Object>> beans;
    private final Optional<BeanContainer> container;
    private volatile @Nullable Bootstrap started;
    private volatile @Nullable Settings settings;
    private volatile @Nullable ContainerTransactions transactions;
    private volatile Optional<Components> components = Optional.empty();
    private volatile boolean isUnused;
    private volatile boolean hasApplicationStarted;
    private volatile boolean awaitsServlets;
    private volatile boolean rejectsRequests;
    private volatile Runnable removeShutdownHandler = () -> {};

    /** Exists only so that CDI can create a client proxy. */
    protected IdempotencyRuntime() {
        this.beans = Optional.empty();
        this.container = Optional.empty();
    }

    /**
     * Creates the bean. Only the container calls this constructor.
     *
     * @param beans looks up beans of any type, in spite of its type argument. It is not declared as
     *     {@code Instance<Object>}, because Quarkus could then remove no unused beans. It is injected, and not taken
     *     from {@link BeanContainer#createInstance}, so that the {@code @Dependent} beans that it creates are destroyed
     * @param container finds the observers of events
     */
    @Inject
    @SuppressWarnings("unchecked") // The cast is safe: only select(type) is called, which replaces the required type.
    public IdempotencyRuntime(@Any Instance<RetainedBeans> beans, BeanContainer container) {
        this.beans = Optional.of((Instance<Object>) (Instance<?>) beans);
        this.container = Optional.of(container);
    }

    /** Receives the components that the extension {@link Discovery} has found in all modules of the application. */
    void deployed(Components all) {
        components = Optional.of(all);
    }

    /** Starts the library before the application's own observers run, so that their idempotent calls work. */
    void start(
            @Observes @Initialized(ApplicationScoped.class) @Priority(Interceptor.Priority.LIBRARY_BEFORE)
                    Object application) {
        if (!isQuarkus()) {
            awaitsServlets = GlassFish.firesStartupEarly(lookup())
                    || (ServerLookup.hasClass("jakarta.servlet.ServletContext")
                            && ServletStartup.register(application));
            startOnce();
        }
    }

    /**
     * Starts the library on CDI's {@code Startup} event, unless it has already started with the application scope. On
     * some runtimes that is too early, because no datasource exists yet.
     */
    void startUp(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) Startup event) {
        startOnce();
    }

    /**
     * Checks the library's database after the application's own startup observers have run, because they may migrate
     * it. In a web application that {@link ServletStartup} watches, the check is postponed until the servlet listeners
     * have run, too.
     */
    void afterStartup(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
        if (awaitsServlets) {
            return;
        }
        try {
            applicationStarted();
        } catch (RuntimeException failed) {
            // Stop the library here, because a container that fails to start does not destroy its beans.
            stop();
            throw failed;
        }
    }

    /**
     * Checks the library's database when {@link ServletStartup} reports that the web application has started.
     *
     * <p>That report comes from the initialization of a servlet, which fails if the check fails. The library is not
     * stopped in that case, because some servers start the application without that servlet, and the checks are then
     * repeated.
     *
     * <p>This method must be public, or Weld may skip the interceptors of beans that are called while it runs (see
     * {@link #deliver}).
     */
    public void servletsInitialized() {
        applicationStarted();
    }

    private void applicationStarted() {
        hasApplicationStarted = true;
        startOnce().ifPresent(Bootstrap::applicationStarted);
    }

    /**
     * Checks the library's database when the context listener of {@link ServletStartup} is called. This is done only on
     * the servers that {@link GlassFish#firesStartupEarly} recognizes. On other servers it could be too early: they may
     * call the library's listener before the application's listeners, which may migrate the database.
     */
    public void listenersInitialized() {
        if (GlassFish.firesStartupEarly(lookup())) {
            servletsInitialized();
        }
    }

    /**
     * Returns whether the runtime is Quarkus, where the library must not start with CDI's first event. Quarkus fires
     * that event before the beans that depend on runtime settings are ready.
     */
    private boolean isQuarkus() {
        return Quarkus.isArc(container.orElseThrow());
    }

    Drivers drivers() {
        return started().drivers();
    }

    /**
     * Delivers an event to an idempotent observer method. {@link InterceptedObservers} calls this method through the
     * client proxy, because Weld may skip the observer's interceptors unless a client proxy lies in between. That works
     * only if this method is public.
     */
    public void deliver(Runnable notification) {
        notification.run();
    }

    /**
     * Returns the bean that begins and suspends container transactions. It is looked up at its first use, because only
     * some operations need the library to manage a transaction.
     */
    ContainerTransactions transactions() {
        ContainerTransactions known = transactions;
        if (known == null) {
            known = beans.orElseThrow().select(ContainerTransactions.class).get();
            transactions = known;
        }
        return known;
    }

    /**
     * Runs a call, and shields it from transaction state that its caller has left on the thread.
     *
     * <p>For example, an {@code AFTER_SUCCESS} observer runs while its thread still has the transaction that has just
     * committed. Narayana would let a {@code REQUIRED} method join that finished transaction, and the method would in
     * effect run without one. So the finished transaction is suspended during the call.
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
        try {
            return CallingComponent.around(
                    boundary,
                    () -> boundary == TransactionBoundary.REQUIRED
                                    && started().isAfterCommit().getAsBoolean()
                            ? new OwnTransactions(transactions()).suspending(call)
                            : call.call());
        } catch (Exception failure) {
            // An attempt explains its own failure, but a call without a key and the commit of a batch have no attempt.
            SecondDatasource.explain(failure, warnings);
            throw failure;
        }
    }

    CallFactory callFactory() {
        return started().operations().callFactory();
    }

    /**
     * Returns the store of {@code idempotent.store=memory}, for tests.
     *
     * @return the store; empty if another store holds the records
     */
    public Optional<MemoryStore> memory() {
        return started().operations().memory();
    }

    /** Returns the operations that have been resolved so far, for the test kit. */
    public List<DeployedOperation> deployedOperations() {
        return started().operations().deployed();
    }

    /**
     * Returns whether the class is a CDI bean. It also finds the beans of a module that the library does not see, for
     * example of a WAR if the library is in the lib directory of an EAR.
     */
    boolean isBean(Class<?> type) {
        Instance<Object> known = beans.orElseThrow();
        boolean isIntercepted =
                components.filter(all -> all.intercepted().contains(type)).isPresent();
        if (isIntercepted || !known.select(type).isUnsatisfied() || isBean(type, container.orElseThrow())) {
            return true;
        }
        Optional<BeanContainer> ofCurrentModule =
                new CdiLookup(known, container.orElseThrow()).jndi(BeanContainer.class, "java:comp/BeanManager");
        return ofCurrentModule.filter(module -> isBean(type, module)).isPresent();
    }

    /**
     * Returns whether the class is a bean of the given module. The class's interfaces are looked up, too, because an
     * EJB with a business interface can only be found by that interface.
     */
    private static boolean isBean(Class<?> type, BeanContainer module) {
        return !module.getBeans(type).isEmpty()
                || Arrays.stream(type.getInterfaces())
                        .flatMap(view -> module.getBeans(view).stream())
                        .anyMatch(bean -> bean.getBeanClass() == type);
    }

    /** Returns whether the calling thread runs in an application server, which binds the application's name in JNDI. */
    boolean isInServer() {
        return lookup().jndi(Object.class, "java:app/AppName").isPresent();
    }

    DeployedApplication application() {
        return new DeployedApplication(lookup(), components);
    }

    CdiLookup lookup() {
        return new CdiLookup(beans.orElseThrow(), container.orElseThrow());
    }

    /**
     * Returns the settings without starting the library. They are cached, because reading them searches all modules of
     * the application, and the HTTP module asks for them several times for each resource method.
     */
    Settings settings() {
        Settings known = settings;
        if (known == null) {
            known = application().settings();
            settings = known;
        }
        return known;
    }

    boolean hasStarted() {
        return started != null;
    }

    Bootstrap started() {
        Bootstrap known = started;
        return known != null
                ? known
                : startOnce()
                        .orElseThrow(
                                () -> Bootstrap.noStore(application().modules()).refusal("startup"));
    }

    /**
     * Returns the library for a method, which may be one that the server has hidden during deployment. If that method
     * names a datasource, the library starts even without a configured store.
     */
    Bootstrap startedFor(Method method, Class<?> beanClass) {
        Bootstrap known = started;
        return known != null
                ? known
                : started(DatasourceDeclarations.of(new BeanMethod(method, beanClass))
                        .isPresent());
    }

    /** Returns the library. For an operation that names a datasource, it starts even without a configured store. */
    Bootstrap started(boolean namesDatasource) {
        if (started == null && namesDatasource && startOnce().isEmpty()) {
            startOnce(true).filter(any -> hasApplicationStarted).ifPresent(Bootstrap::applicationStarted);
        }
        return started();
    }

    /**
     * Starts the library unless it has started. A call can trigger this before the start event, for example from
     * another bean's initialization. Returns empty if the application does not use the library.
     */
    private Optional<Bootstrap> startOnce() {
        return startOnce(false);
    }

    private synchronized Optional<Bootstrap> startOnce(boolean isNeeded) {
        if (started == null && (!isUnused || isNeeded)) {
            DeployedApplication application = application();
            started = Modules.in(application.configuredModule(), () -> Bootstrap.start(application, isNeeded))
                    .orElse(null);
            isUnused = started == null;
            // Quarkus configures the resource methods before all of its config sources are available.
            settings = null;
            if (!isUnused) {
                removeShutdownHandler = Helidon.beforeServerStops(this::beforeServerStops);
            }
        }
        return Optional.ofNullable(started);
    }

    /**
     * Waits for the running calls. This observer runs after the application's own, which may tell a long job to end.
     */
    void shutDown(@Observes @Priority(Integer.MAX_VALUE) Shutdown event) {
        if (isQuarkus() && started != null) {
            Quarkus.pauseScheduler(lookup());
        }
        awaitRunningCalls();
    }

    /**
     * Waits for the calls and requests that are running now. The context listener of {@link ServletStartup} calls this
     * method at shutdown. The method must be public, or Weld may skip the interceptors of beans that are called while
     * it runs (see {@link #deliver}).
     */
    public void awaitRunningCalls() {
        shutdown().ifPresent(GracefulShutdown::awaitBegun);
    }

    /**
     * Rejects new requests and waits for the running ones, before {@link Helidon} stops its server. Periodic jobs are
     * waited for only later in the shutdown, because a job may keep running until the application's shutdown observers
     * stop it.
     */
    private void beforeServerStops() {
        rejectsRequests = true;
        shutdown().ifPresent(GracefulShutdown::awaitBegunExceptJobs);
    }

    /**
     * Waits until no call is running. This happens just before the container destroys the application's beans, which
     * include datasources. Messaging connectors have stopped by now, so they start no new calls.
     */
    void beforeDestroyed(
            @Observes @BeforeDestroyed(ApplicationScoped.class) @Priority(Integer.MAX_VALUE) Object application) {
        shutdown().ifPresent(GracefulShutdown::awaitIdle);
    }

    /** Returns the object that waits for running calls, or empty if the library has not started. */
    private Optional<GracefulShutdown> shutdown() {
        return Optional.ofNullable(started).map(Bootstrap::shutdown);
    }

    /**
     * Produces the bean through which the HTTP module reports its running requests, so that a shutdown can wait for
     * them. The bean has no normal scope, and so needs no active CDI context. The JAX-RS runtime can therefore use it
     * even after CDI has stopped.
     */
    @Produces
    RunningRequests runningRequests() {
        return new ShutdownRequests(this::shutdown, () -> rejectsRequests);
    }

    @PreDestroy
    synchronized void stop() {
        Bootstrap known = started;
        if (known != null) {
            known.close();
        }
        removeShutdownHandler.run();
    }

    // The following methods produce the beans that applications inject. The first use of such a bean starts the
    // library, if it has not started before.

    @Produces
    @ApplicationScoped
    IdempotencyContext context() {
        return new RunningContext(
                this::innermost,
                () -> Optional.ofNullable(started)
                        .flatMap(known -> known.drivers().http().keylessNotDone()));
    }

    /**
     * Returns the innermost attempt of the calling thread. It does not start the library, because no attempt can run
     * before the start.
     */
    private Optional<Attempt> innermost() {
        return Optional.ofNullable(started).flatMap(known -> known.drivers().innermost());
    }

    @Produces
    @ApplicationScoped
    DocumentNumbers numbers() {
        return series -> started()
                .numbers()
                .orElseThrow(() -> withoutDatasource("Document numbers"))
                .next(series);
    }

    @Produces
    @ApplicationScoped
    IdempotencyRecords records() {
        if (started().stores().datasources().all().isEmpty()) {
            throw withoutDatasource("Records for operators");
        }
        return started().records();
    }

    private IllegalStateException withoutDatasource(String feature) {
        Stores stores = started().stores();
        String reason;
        if (stores.custom().isPresent()) {
            reason = "idempotent.store=custom does not use. Use your store's database directly";
        } else if (stores.memory().isPresent()) {
            reason = "idempotent.store=memory does not use";
        } else {
            reason = "is not set. Neither Redis nor a store bean provides them";
        }
        return new IllegalStateException(feature + " need idempotent.datasource, which " + reason);
    }

    @Produces
    @ApplicationScoped
    Monitoring monitoring() {
        return startOnce()
                .map(Bootstrap::monitoring)
                .orElseGet(() -> new LateMonitoring(
                        () -> startOnce().map(Bootstrap::monitoring).orElseGet(MonitoringSetup::withoutStores)));
    }

    @Produces
    @ApplicationScoped
    Idempotency idempotency() {
        return new OperationBuilders(this);
    }
}
