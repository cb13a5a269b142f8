// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import io.idempotent.internal.feature.datasource.database.DeferredStore;
import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.feature.datasource.database.QueriedDatabases;
import io.idempotent.internal.feature.tenant.FanOut;
import io.idempotent.internal.feature.tenant.TenantContext;
import io.idempotent.internal.feature.tenant.TenantMaintenance;
import io.idempotent.internal.feature.tenant.TenantOverview;
import io.idempotent.internal.feature.tenant.Tenants;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.sql.Route;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.SqlBackend;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.background.DaemonThreads;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.tx.ServerTransactions;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;

/** Manages one database per tenant. It is used if the application has a {@link TenantDatabases} bean. Thread-safe. */
public final class DatabasePerTenant implements Databases {
    private final boolean hasResolver;
    private final Reconciler reconciler;
    private final ServerLookup resources;
    private final String datasource;
    private final Settings settings;
    private final DatabaseFactory factory;
    private final TenantContext context;
    private final Tenants tenants;
    private final FanOut fanOut;
    private final TenantOverview overview;
    private final IdempotencyStore ofCurrentTenant;
    private final long createdAt = System.nanoTime();
    private volatile boolean hasApplicationStarted;

    /**
     * Creates the instance without opening any database.
     *
     * @param reconciler asks the application whether an attempt with an unknown outcome took effect
     */
    public DatabasePerTenant(
            ServerLookup server,
            TenantContext.RequestScope requests,
            Reconciler reconciler,
            String datasource,
            Settings settings,
            DatabaseFactory factory) {
        TenantDatabases databases = server.bean(TenantDatabases.class).orElseThrow();
        Optional<TenantResolver> resolver = server.bean(TenantResolver.class);
        this.hasResolver = resolver.isPresent();
        this.reconciler = reconciler;
        this.resources = new CachedLookup(server);
        this.datasource = datasource;
        this.settings = settings;
        this.factory = factory;
        this.context = new TenantContext(databases, resolver.orElse(Optional::empty), requests);
        this.tenants = new Tenants(context, this::open, this::mayOpenUncalled, System::nanoTime);
        this.fanOut = new FanOut(DaemonThreads.of(server, "tenants"));
        this.overview = new TenantOverview(tenants, fanOut, System::nanoTime);
        this.ofCurrentTenant = new DeferredStore(() -> tenants.current().durable());
        // Look up the transaction registry and the datasource now, while this thread can resolve JNDI names.
        // CachedLookup retains them for background threads.
        ServerTransactions.of(resources);
        SqlBackend.lookUpInJndi(resources, datasource);
    }

    @Override
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        if (!hasResolver) {
            problems.add(new Problem(
                    Message.NO_TENANT_RESOLVER,
                    TenantDatabases.class.getName(),
                    "needs a TenantResolver, which tells the library in whose database a call runs; let the same bean implement it"
                            + ". A new resolver changes all keys, so deploy it when no retry is pending"));
        }
        if (settings.schemaName().isPresent()) {
            problems.add(new Problem(
                    Message.ONE_SCHEMA_FOR_TENANTS,
                    "idempotent.sql.schema-name",
                    "names one schema for all tenants, but TenantDatabases gives each tenant its own"
                            + " tables; remove one of the two: this setting if the datasource routes by"
                            + " tenant, and otherwise TenantDatabases. Keep the TenantResolver, or tenants get each"
                            + " other's results"
                            + Problem.HIDES_RECORDS));
        }
        return problems;
    }

    /**
     * Notes that the application has started, and returns a problem that fails the deployment if the datasource is
     * missing or cannot be created. A failure of a tenant's database never fails the deployment.
     */
    @Override
    public List<Problem> applicationStarted() {
        hasApplicationStarted = true;
        return SqlBackend.lookupProblems(resources, datasource).stream()
                .map(text -> new Problem(Message.UNUSABLE_DATASOURCE, "idempotent.datasource", text))
                .toList();
    }

    /**
     * Returns whether background work may open databases that no call has used yet. It may do so once the application
     * has started, so that the application's own migrations run first. If the server never reports the start, it may do
     * so after the startup timeout.
     */
    private boolean mayOpenUncalled() {
        return hasApplicationStarted || System.nanoTime() - createdAt > STARTUP_TIMEOUT.toNanos();
    }

    /**
     * Returns a store that delegates to the current tenant's database. Operations that store their records in the
     * database are created with this store. For each call, {@link #forTenant} then replaces it with the store of that
     * call's tenant.
     */
    @Override
    public IdempotencyStore store() {
        return ofCurrentTenant;
    }

    /**
     * Returns a copy of the operation that always uses the given tenant's store. A call then stays in that tenant's
     * database, even if another thread renews its lease or completes it. An operation that does not use the database is
     * returned unchanged.
     */
    public Operation forTenant(Operation operation, Optional<String> tenant) {
        return operation.store().equals(ofCurrentTenant) ? operation.in(tenants.store(tenant)) : operation;
    }

    @Override
    public OpenDatabase current() {
        return tenants.current();
    }

    @Override
    public QueriedDatabases queried() {
        return overview;
    }

    @Override
    public TenantOverview status() {
        return overview;
    }

    @Override
    public List<Monitoring.InDoubt> inDoubtAtLastRound() {
        return overview.inDoubtAtLastRound();
    }

    @Override
    public void startOn(Background background) {
        new TenantMaintenance(tenants, fanOut, System::nanoTime)
                .startOn(background, settings.reconcile().interval());
    }

    private OpenDatabase open(Optional<String> tenant, Route route) {
        List<String> problems = new ArrayList<>();
        SqlStore sql = SqlBackend.openRouted(
                        resources, datasource, settings, Dialects::of, route, warningsOf(tenant), problems::add)
                .orElseThrow(() -> new IllegalStateException(String.join("; ", problems)));
        // Several tenants can share this database. So the reconciler, which finds out whether an attempt took effect,
        // runs as the tenant that made the attempt, if the attempt has one.
        Reconciler asTenant =
                attempt -> context.callAs(attempt.tenant().or(() -> tenant), () -> reconciler.reconcile(attempt));
        return factory.create(sql, () -> tenant, asTenant);
    }

    private Consumer<Problem> warningsOf(Optional<String> tenant) {
        Findings findings = new Findings(settings);
        return warning -> findings.warn(new Problem(
                warning.message(), warning.place(), "for " + TenantContext.describe(tenant) + ": " + warning.text()));
    }

    /** Stops the background work in all databases. No reconciler is called and no maintenance run starts after this. */
    @Override
    public void close() {
        tenants.close();
        fanOut.close();
    }
}
