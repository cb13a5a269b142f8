// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import jakarta.enterprise.inject.spi.DeploymentException;

import io.idempotent.DocumentNumbers;
import io.idempotent.DocumentNumbersUnavailableException;
import io.idempotent.IdempotencyRecords;
import io.idempotent.StoreUnavailableException;
import io.idempotent.internal.cdi.check.BeanMethod;
import io.idempotent.internal.cdi.check.DatasourceCheck;
import io.idempotent.internal.cdi.check.DefinitionCheck;
import io.idempotent.internal.cdi.check.DeployedApplication;
import io.idempotent.internal.cdi.check.OverrideCheck;
import io.idempotent.internal.cdi.check.StoreBeanCheck;
import io.idempotent.internal.cdi.check.TenantResolverCheck;
import io.idempotent.internal.cdi.lookup.CdiLookup;
import io.idempotent.internal.monitoring.ActivityLog;
import io.idempotent.internal.monitoring.Telemetry;
import io.idempotent.internal.protocol.attempt.EventPublisher;
import io.idempotent.internal.protocol.attempt.Renewals;
import io.idempotent.internal.protocol.call.Drivers;
import io.idempotent.internal.protocol.call.Waiters;
import io.idempotent.internal.protocol.reconcile.ReconciliationJob;
import io.idempotent.internal.store.datasource.DatabasePerTenant;
import io.idempotent.internal.store.datasource.Databases;
import io.idempotent.internal.store.datasource.DatasourceRecords;
import io.idempotent.internal.store.datasource.DatasourceStatus;
import io.idempotent.internal.store.datasource.Datasources;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.background.DaemonThreads;
import io.idempotent.internal.support.platform.NamingContext;
import io.idempotent.internal.support.platform.PersistenceUnits;
import io.idempotent.internal.support.platform.PlatformCheck;
import io.idempotent.internal.support.platform.Quarkus;
import io.idempotent.internal.support.platform.RequestThreads;
import io.idempotent.internal.support.settings.ByteOrderMarks;
import io.idempotent.internal.support.settings.EncryptionKeys;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.OlderLevel;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.support.settings.UndefinedVariables;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.tx.CallingComponent;
import io.idempotent.internal.tx.ServerTransactions;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.ResultCodec;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Starts the library, or fails deployment if something is wrong, and holds the components that it has started.
 *
 * @param drivers the drivers, which run the calls
 * @param operations the idempotent operations
 * @param boundaries separates a call from its caller's transaction
 * @param secrets the secrets that all nodes of the application share
 * @param stores the configured stores
 * @param numbers issues document numbers, if there is a database
 * @param records gives operators access to the records, if there is a database
 * @param report logs the startup summary
 * @param monitoring reports the health and activity of the library
 * @param registerMeters registers the meters with Micrometer, if the application uses it
 * @param shutdown waits for running calls
 * @param resources the resources to close when the application stops, in this order
 */
public record Bootstrap(
        Drivers drivers,
        Operations operations,
        CallBoundaries boundaries,
        Secrets secrets,
        Stores stores,
        Optional<DocumentNumbers> numbers,
        IdempotencyRecords records,
        StartupReport report,
        Monitoring monitoring,
        Runnable registerMeters,
        GracefulShutdown shutdown,
        List<AutoCloseable> resources) {

    /** Returns the error for an application without a store, with the lines that the README recommends. */
    static Problem noStore(List<ClassLoader> modules) {
        List<String> ofUnits = PersistenceUnits.datasources(modules, ConfigProvider.getConfig());
        return new Problem(
                Message.NO_STORE,
                "idempotent.store",
                "there is no store; set idempotent.datasource, idempotent.redis.address, or both\n" + "For the database"
                        + " that your methods write to, copy these lines into your MicroProfile Config properties:\n"
                        + "idempotent.datasource="
                        + (ofUnits.size() == 1 ? ofUnits.get(0) : "<the name of that datasource>") + "\n"
                        + OlderLevel.recommendedSetting() + "\n");
    }

    /**
     * Starts the library. Returns empty if the application does not use the library yet: no method is annotated, and no
     * store is configured.
     *
     * @param isNeeded whether to start even then, because an operation that was unknown at startup names a datasource
     */
    static Optional<Bootstrap> start(DeployedApplication application, EntryPoints entryPoints, boolean isNeeded) {
        Config config = ConfigProvider.getConfig();
        ByteOrderMarks.warnings(config).forEach(Warnings::log);
        UndefinedVariables.warnings(config).forEach(Warnings::log);
        SettingsReader.unknown(config)
                .forEach(
                        name -> Warnings.log(
                                new Problem(
                                        Message.UNKNOWN_SETTING,
                                        name,
                                        "is not a setting of this version and has no effect; docs/reference/settings.md lists all settings.")));
        List<AutoCloseable> resources = new ArrayList<>();
        try {
            return started(application, entryPoints, SettingsReader.read(config), isNeeded, resources);
        } catch (RuntimeException | Error failed) {
            close(resources);
            throw failed;
        }
    }

    /** Closes all resources. If closing one of them fails, the failure is logged and the others are still closed. */
    private static void close(List<AutoCloseable> resources) {
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception failure) {
                Warnings.log(
                        new Problem(
                                Message.BACKGROUND_WORK_FAILED,
                                "shutdown",
                                "A resource of the library could not be closed."),
                        failure);
            }
        }
    }

    public CallFactory callFactory() {
        return operations.callFactory();
    }

    void close() {
        close(resources);
    }

    /**
     * Registers the meters and checks the stores, unless that has been done before. Both wait for the application's
     * startup code, which may configure the meter registry and migrate the database.
     */
    void applicationStarted() {
        registerMeters.run();
        failDeployment(stores.datasources().applicationStarted());
        stores.custom().map(StoreBeanCheck::afterStartup).ifPresent(Bootstrap::failDeployment);
        report.applicationStarted();
    }

    /**
     * Checks the deployment, and creates all components. An invalid setting is replaced by its default for the checks,
     * so that one failed deployment also reports all other problems.
     */
    private static Optional<Bootstrap> started(
            DeployedApplication application,
            EntryPoints entryPoints,
            Settings settings,
            boolean isNeeded,
            List<AutoCloseable> resources) {
        CdiLookup server = application.server();
        List<Problem> problems = new ArrayList<>(settings.problems());
        EncryptionKeys.emptySetting(ConfigProvider.getConfig())
                .ifPresent(settings.encryption().rejectsEmpty() ? problems::add : Warnings::log);
        List<BeanMethod> methods = application.idempotentMethods();
        // Skip this check on Quarkus if no bean has an idempotent method: Quarkus then removes the interceptors, and
        // the builder API does not need them.
        if (!Quarkus.isArc(server.container()) || application.hasBeanOf(methods)) {
            problems.addAll(entryPoints.interceptorProblems().get());
        }
        Stores stores = new Stores(server, settings, methods, problems, resources);
        if (stores.datasources().hasNamed() && settings.datasource().isEmpty()) {
            problems.addAll(DatasourceCheck.withoutDefault(application));
        }
        Findings findings = new Findings(settings);
        List<BeanMethod> inUse = application.withoutReplaced(methods, settings);
        problems.addAll(application.problems(inUse, settings, findings));
        settings.deprecated().warnings().forEach(findings::warn);
        OverrideCheck.findUnmatched(ConfigProvider.getConfig(), methods).forEach(findings::warn);
        if (stores.isEmpty() && problems.isEmpty() && !isNeeded) {
            if (methods.isEmpty()) {
                return Optional.empty();
            }
            problems.add(noStore(application.modules()));
        }
        PlatformCheck.run(application.modules());
        if (server.bean(ResultCodec.class).isEmpty()) {
            DefinitionCheck.withoutJson().ifPresent(problems::add);
        }
        failDeployment(problems);
        TenantResolverCheck.warning(server).ifPresent(findings::warn);
        Optional<Telemetry> telemetry = MonitoringSetup.telemetry(server);
        Supplier<Bytes> trace =
                telemetry.<Supplier<Bytes>>map(found -> found::trace).orElse(Bytes::empty);
        Operations operations = new Operations(settings, stores, application, trace, entryPoints.requestUser());
        problems.addAll(operations.prepare(inUse));
        failDeployment(problems);
        TenantResolverCheck.ofTokens(server, operations.byName().values()).ifPresent(findings::warn);
        // A late start happens in a call, whose user the background work must not inherit.
        NamingContext naming = isNeeded ? NamingContext.NONE : NamingContext.capture(server);
        return Optional.of(assembled(
                application, entryPoints, settings, stores, operations, findings, telemetry, naming, resources));
    }

    /** Creates the components of a deployment that has passed its checks, and starts their background work. */
    private static Bootstrap assembled(
            DeployedApplication application,
            EntryPoints entryPoints,
            Settings settings,
            Stores stores,
            Operations operations,
            Findings findings,
            Optional<Telemetry> telemetry,
            NamingContext naming,
            List<AutoCloseable> resources) {
        CdiLookup server = application.server();
        Renewals renewals = Renewals.started(System::nanoTime, DaemonThreads.of(server, "renewals"));
        resources.add(0, renewals);
        Optional<Databases> databases = stores.databases();
        // Resources are closed in list order, so the background executor is closed before the lease renewals and the
        // stores. Its tasks use the stores, and need their leases renewed until they end.
        Background background = databases.orElse(null) instanceof DatabasePerTenant
                ? Background.unbounded(server, naming)
                : Background.of(server, naming);
        resources.add(0, background);

        StartupReport report = new StartupReport(application, settings, stores, operations);
        CallingComponent.warning().ifPresent(findings::warn);
        OlderLevel.notice(ConfigProvider.getConfig()).ifPresent(ActivityLog::olderLevel);
        report.logWhenReady(findings);

        Datasources datasources = stores.datasources();
        DatasourceStatus status = new DatasourceStatus(datasources, DaemonThreads.of(server, "datasources"));
        IdempotencyRecords records = new DatasourceRecords(datasources, status);
        MonitoringSetup monitors = new MonitoringSetup(server, settings, stores, operations, status, report, telemetry);
        monitors.watchJobs(background, records);
        EventPublisher events = monitors.events();

        Optional<ReconciliationJob> reconciliation = stores.memory()
                .map(doubts -> new ReconciliationJob(
                        doubts, operations.reconciled(), server::reconcile, events, settings.reconcile()));
        reconciliation.ifPresent(job -> {
            // Close the reconciliation job before the background executor, so that no reconciler is called once that
            // executor is closing.
            resources.add(0, job);
            job.startOn(background);
        });
        stores.factory().serve(operations.byName(), operations.reconciled(), events);
        resources.addAll(0, List.of(datasources, status));
        datasources.startOn(background);
        status.startOn(background, settings.reconcile().interval());

        Waiters waiting = new Waiters(
                settings.waiting().maxCalls().orElseGet(() -> RequestThreads.maxWaiting(application.server())),
                Bootstrap::pause,
                System::nanoTime);
        Drivers drivers = new Drivers(
                ServerTransactions.of(server),
                renewals,
                waiting,
                background.ends(),
                System::nanoTime,
                events,
                entryPoints.joinedCalls());
        monitors.publish(monitors.instruments(reconciliation, waiting, renewals, drivers), background, resources);
        GracefulShutdown shutdown =
                new GracefulShutdown(drivers.running(), settings.shutdownTimeout(), settings.shutdownAwaitsAllCalls());
        resources.add(0, shutdown);
        return new Bootstrap(
                drivers,
                operations,
                new CallBoundaries(server),
                new Secrets(stores.secrets(), Bootstrap::pause),
                stores,
                databases.map(all -> series -> next(all, series)),
                records,
                report,
                monitors.monitoring(),
                monitors::registerMeters,
                shutdown,
                List.copyOf(resources));
    }

    private static long next(Databases databases, String series) {
        try {
            return databases.current().numbers().next(series);
        } catch (StoreUnavailableException unchecked) {
            throw new DocumentNumbersUnavailableException(unchecked);
        }
    }

    public static void failDeployment(List<Problem> problems) {
        if (!problems.isEmpty()) {
            throw new DeploymentException("Idempotent cannot start:\n"
                    + problems.stream().map(Problem::toString).distinct().collect(Collectors.joining("\n")));
        }
    }

    private static void pause(Duration length) {
        LockSupport.parkNanos(length.toNanos());
    }
}
