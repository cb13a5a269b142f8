// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import io.idempotent.internal.database.DeferredStore;
import io.idempotent.internal.datasource.CachedLookup;
import io.idempotent.internal.datasource.DatabaseFactory;
import io.idempotent.internal.datasource.DatabasePerTenant;
import io.idempotent.internal.datasource.Databases;
import io.idempotent.internal.datasource.OneDatabase;
import io.idempotent.internal.memory.MemoryStore;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.redis.RedisBackend;
import io.idempotent.internal.redis.RedisProbe;
import io.idempotent.internal.redis.RedisStore;
import io.idempotent.internal.redis.RedissonVersion;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.sql.SqlStore;
import io.idempotent.internal.sql.dialect.Dialects;
import io.idempotent.internal.sql.schema.SchemaState;
import io.idempotent.internal.sql.schema.SqlBackend;
import io.idempotent.internal.tiered.CircuitBreaker;
import io.idempotent.internal.tiered.TieredStore;
import io.idempotent.internal.tx.ServerTransactions;
import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;

/**
 * Creates and holds the stores that the settings name. The deployment checks ensure that each operation has the store
 * that it needs.
 */
final class Stores {

    private final CdiLookup server;
    private final Settings settings;
    private final List<Problem> problems;
    private final List<AutoCloseable> resources;

    private final Optional<RedisBackend> backend;
    private final Optional<CircuitBreaker> redis;
    private final DatabaseFactory factory;
    private final Optional<Databases> databases;
    private final Optional<MemoryStore> memory;
    private final Optional<IdempotencyStore> durable;
    private final Optional<IdempotencyStore> volatileStore;

    /**
     * Opens the stores. Opening the database is postponed if the application may still have to migrate it.
     *
     * @param problems collects the reasons why a store cannot be opened
     * @param resources collects the resources to close at shutdown, in closing order
     */
    Stores(CdiLookup server, Settings settings, List<Problem> problems, List<AutoCloseable> resources) {
        this.server = server;
        this.settings = settings;
        this.problems = problems;
        this.resources = resources;
        memory = settings.isInMemory() ? Optional.of(inMemory()) : Optional.empty();
        backend = memory.isPresent() ? Optional.empty() : backend();
        redis = backend.map(this::withCircuitBreaker);

        boolean isPerTenant = server.has(TenantDatabases.class);
        factory = new DatabaseFactory(settings, backend.map(any -> this::tiered), isPerTenant);
        databases = usableDatasource()
                .map(name -> isPerTenant
                        ? new DatabasePerTenant(
                                server, server::inRequestContext, server::reconcile, name, settings, factory)
                        : oneDatabase(name));
        databases.ifPresent(all -> problems.addAll(all.problems()));
        durable = databases.map(Databases::store);
        volatileStore = memory.map(IdempotencyStore.class::cast)
                .or(() -> server.bean(IdempotencyStore.class))
                .or(this::redis);
    }

    /** Returns whether the application has no store at all. */
    boolean isEmpty() {
        return durable.isEmpty() && volatileStore.isEmpty();
    }

    /** Returns the store for durable operations, in which the database is authoritative. */
    Optional<IdempotencyStore> durable() {
        return durable;
    }

    /** Returns the store for operations that are not durable: Redis, memory, or the application's own store. */
    Optional<IdempotencyStore> volatileStore() {
        return volatileStore;
    }

    Optional<Databases> databases() {
        return databases;
    }

    DatabaseFactory factory() {
        return factory;
    }

    /** Registers a listener that runs before the first use of the database, or of each tenant's database. */
    void whenOpen(Consumer<SqlStore> listener) {
        factory.whenOpen(listener);
    }

    /** Returns the operation with the tenant's own store if each tenant has a database, and otherwise unchanged. */
    Operation forTenant(Operation operation, Optional<String> tenant) {
        return databases.orElse(null) instanceof DatabasePerTenant tenants
                ? tenants.forTenant(operation, tenant)
                : operation;
    }

    /** Returns the in-memory store, if the application uses it. */
    Optional<MemoryStore> memory() {
        return memory;
    }

    /** Returns the Redis store behind its circuit breaker, if the application uses Redis. */
    Optional<CircuitBreaker> redis() {
        return redis;
    }

    /**
     * Returns the store for the secrets that sign one-time tokens. This is the database if there is one, because access
     * to Redis must not be enough to forge a token.
     */
    IdempotencyStore secrets() {
        return databases
                .<IdempotencyStore>map(
                        all -> new DeferredStore(() -> all.current().sql()))
                .or(() -> volatileStore)
                .orElseThrow();
    }

    IdempotencyStore of(boolean isDurable) {
        return (isDurable ? durable : volatileStore).orElseThrow();
    }

    private static MemoryStore inMemory() {
        Warnings.log(new Problem(
                Message.MEMORY_STORE,
                "idempotent.store=memory",
                "records are lost with this process, and other processes do not see them. In production, set"
                        + " idempotent.datasource instead"));
        return new MemoryStore(System::nanoTime);
    }

    private Optional<String> usableDatasource() {
        if (settings.datasource().isPresent() && !ServerTransactions.exist(server)) {
            problem(
                    Message.UNUSABLE_DATASOURCE,
                    "idempotent.datasource",
                    "this server has no Jakarta Transactions, which durable operations need; use a server that has"
                            + " them, or replace this setting with idempotent.redis.address and remove @Transactional");
            return Optional.empty();
        }
        return settings.datasource();
    }

    private OneDatabase oneDatabase(String datasource) {
        ServerLookup cached = new CachedLookup(server);
        // Look up the transactions now, while the thread can resolve their JNDI name. CachedLookup retains the result.
        ServerTransactions.of(cached);
        TenantResolver resolver = server.bean(TenantResolver.class).orElse(Optional::empty);
        return new OneDatabase(
                () -> SchemaState.of(cached, datasource, settings, Dialects::of),
                found -> SqlBackend.open(cached, datasource, settings, Dialects::of, found),
                sql -> factory.create(sql, resolver::tenant, server::reconcile),
                System::nanoTime);
    }

    private IdempotencyStore tiered(SqlStore sqlStore, Digest identity) {
        RedisStore cache = backend.orElseThrow()
                .store()
                .inFrontOf(identity, settings.redis().maxDurableTimeout());
        return new TieredStore(
                redis.orElseThrow().around(cache),
                cache,
                sqlStore,
                settings.redis().retention(),
                System::nanoTime);
    }

    private Optional<RedisBackend> backend() {
        Settings.Redis wanted = settings.redis();
        if (!RedissonVersion.isPresent()) {
            if (wanted.isConfigured()) {
                problem(
                        Message.NO_REDISSON,
                        "idempotent.redis",
                        "Redisson is not on the class path; add org.redisson:redisson to the application");
            }
            return Optional.empty();
        }
        if (!RedissonVersion.isSupported()) {
            reportOldRedisson();
            return Optional.empty();
        }
        return RedisBackend.ofApplication(server, wanted).or(this::built);
    }

    /**
     * Reports that Redisson is too old. This is an error only if the library needs Redis, since an application may use
     * Redisson for its own purposes and the library with a database alone.
     */
    private void reportOldRedisson() {
        Problem tooOld = new Problem(
                Message.OLD_REDISSON,
                "idempotent.redis",
                "Redisson is too old; upgrade org.redisson:redisson to " + RedissonVersion.LOWEST + " or newer");
        boolean hasClient = RedissonVersion.hasClientBean(server);
        if (settings.redis().isConfigured()
                || (hasClient && settings.datasource().isEmpty())) {
            problems.add(tooOld);
        } else if (hasClient) {
            Warnings.log(new Problem(
                    tooOld.message(),
                    tooOld.place(),
                    tooOld.text() + ". Until then the library does not use the RedissonClient bean"));
        }
    }

    private CircuitBreaker withCircuitBreaker(RedisBackend backend) {
        RedisProbe probe = backend.probe();
        CircuitBreaker redis = new CircuitBreaker(backend.store(), probe.server(), Duration.ofSeconds(1), probe::ask);
        resources.add(redis);
        resources.add(backend);
        backend.connect(redis::probe);
        // A misconfigured Redis fails deployment only if there is no database. With a database, calls work without
        // Redis, and the circuit breaker has already logged the cause.
        if (settings.datasource().isEmpty()) {
            probe.misconfiguration()
                    .ifPresent(text -> problem(Message.REDIS_CLUSTER_AS_SINGLE_SERVER, "idempotent.redis", text));
        }
        return redis;
    }

    private Optional<RedisBackend> built() {
        if (!settings.redis().isConfigured()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    RedisBackend.built(settings.redis(), settings.deprecated().redisConnections()));
        } catch (IllegalArgumentException unusable) {
            problem(Message.UNUSABLE_REDIS, "idempotent.redis", String.valueOf(unusable.getMessage()));
            return Optional.empty();
        }
    }

    private void problem(Message message, String place, String text) {
        problems.add(new Problem(message, place, text));
    }
}
