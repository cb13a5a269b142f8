// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.IdempotencyKey;
import io.idempotent.KeyType;
import io.idempotent.internal.check.DeployedApplication;
import io.idempotent.internal.declaration.DeployedOperation;
import io.idempotent.internal.feature.datasource.DatabasePerTenant;
import io.idempotent.internal.feature.datasource.Datasource;
import io.idempotent.internal.feature.datasource.WrongDatabaseCheck;
import io.idempotent.internal.operator.ActivityLog;
import io.idempotent.internal.operator.StoreStatus;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.DatabaseLocation;
import io.idempotent.internal.store.tiered.CircuitBreaker;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.internal.support.settings.Durations;
import io.idempotent.internal.support.settings.FailedChecksException;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.tx.OwnTransactions;
import io.idempotent.internal.value.schedule.Period;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Monitoring;
import org.eclipse.microprofile.config.ConfigProvider;

/** Describes the stores and the operations, for the log and the console. Thread-safe. */
final class StartupReport {
    private final DeployedApplication application;
    private final Settings settings;
    private final Stores stores;
    private final Operations operations;

    /** The end of the default datasource's description, if no setting has named it. */
    private final String reason;

    /** The descriptions of the databases that have passed their checks. */
    private final Map<DatasourceName, String> databases = new ConcurrentHashMap<>();

    private final AtomicBoolean isLogged = new AtomicBoolean();

    StartupReport(
            DeployedApplication application,
            Settings settings,
            Stores stores,
            Operations operations,
            boolean hasChosenDatasource) {
        this.reason = hasChosenDatasource ? ", chosen as the only datasource that the application declares" : "";
        this.application = application;
        this.settings = settings;
        this.stores = stores;
        this.operations = operations;
    }

    /**
     * Logs the startup summary of the stores and operations once all databases have passed their checks. With a
     * database per tenant, the summary is logged at once, because those databases are only opened on demand.
     */
    void logWhenReady(Findings findings) {
        if (stores.databases().orElse(null) instanceof DatabasePerTenant) {
            String datasource = settings.datasource().orElseThrow();
            databases.put(DatasourceName.of(datasource, settings), "a database per tenant at " + datasource + reason);
            log();
            return;
        }
        if (stores.datasources().all().isEmpty() && !stores.isEmpty()) {
            log();
        }
        if (stores.databases().isPresent() && PersistenceUnits.areAllOutsideJta(application.modules())) {
            // This is no error, because the idempotent methods may write through JDBC, or declare their recovery.
            findings.warn(new Problem(
                    Message.DATABASE_WITHOUT_PERSISTENCE_UNIT,
                    "persistence.xml",
                    "no persistence unit has a JTA datasource. " + PersistenceUnits.USE_JTA));
        }
        List<String> ofUnits = stores.databases().isPresent()
                ? PersistenceUnits.datasources(application.modules(), ConfigProvider.getConfig())
                : List.of();
        stores.whenOpen(open -> {
            DatasourceName name = open.database().datasource();
            // An operation may name a datasource that it only uses through JDBC, so no persistence unit is expected.
            String database = examine(name, name.isDefault() ? ofUnits : List.of(), findings) + " at " + name.name()
                    + (name.isDefault() ? reason : "");
            databases.put(name, database);
            if (isLogged.get() && stores.datasources().hasNamed()) {
                ActivityLog.opened(database);
            } else if (stores.datasources().all().stream().allMatch(each -> databases.containsKey(each.name()))) {
                log();
            }
        });
    }

    /** Logs the summary now if it is still waiting for one of several databases, because the others already serve calls. */
    void applicationStarted() {
        if (!databases.isEmpty()) {
            log();
        }
    }

    /** Returns a description of a datasource's database, and warns if it seems to be the wrong one. */
    private String examine(DatasourceName name, List<String> ofUnits, Findings findings) {
        ServerLookup server = stores.cachedLookup();
        Callable<Optional<DatabaseLocation>> examine = () -> {
            Optional<DatabaseLocation> location = DatabaseLocation.of(server, name.name(), Dialects::find);
            location.map(records -> new WrongDatabaseCheck(server, name.name(), records))
                    .ifPresent(check -> {
                        if (name.isDefault()) {
                            findings.reject(check.errors(application::declaredDatasources));
                        }
                        check.warnings(ofUnits, application.jpaUnits()::find)
                                .forEach(warning -> findings.warn(name.concerning(warning)));
                    });
            return location;
        };
        try {
            return OwnTransactions.outsideTransaction(server, examine)
                    .map(DatabaseLocation::toString)
                    .orElse("a database");
        } catch (FailedChecksException wrongDatabase) {
            throw wrongDatabase;
        } catch (Exception unexamined) {
            return "a database";
        }
    }

    private void log() {
        if (isLogged.getAndSet(true)) {
            return;
        }
        Stream<String> ofDatasources = stores.datasources().all().stream()
                .map(Datasource::name)
                .map(name -> databases.getOrDefault(name, "a database that is not available yet at " + name.name()));
        Optional<String> other = stores.volatileStore()
                .map(store -> store instanceof CircuitBreaker redis
                        ? redis.server() + describeRedisClient() + describeKeyPrefix()
                        : describeStore(store));
        Stream<String> all = settings.hasCustomStore()
                ? Stream.concat(
                        Stream.of("a durable custom store"),
                        other.map(redis -> redis + " for VOLATILE operations only").stream())
                : Stream.concat(ofDatasources, other.stream());
        ActivityLog.started(all.toList(), deployed());
    }

    /** Names the beginning of the Redis keys, because two services with the same prefix share their records. */
    private String describeKeyPrefix() {
        Settings.Redis redis = settings.redis();
        return " (key prefix '" + redis.tablePrefix().appendTo(redis.keyPrefix()) + "')";
    }

    /** Names the application's own client if the library uses it, and the settings that therefore have no effect. */
    private String describeRedisClient() {
        if (!stores.usesRedissonClientBean()) {
            return "";
        }
        String overridden = Stream.of(
                        settings.redis().address().map(any -> "idempotent.redis.address"),
                        settings.redis().configFile().map(any -> "idempotent.redis.config-file"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" and "));
        return " through the application's RedissonClient bean"
                + (overridden.isEmpty() ? "" : ", which overrides " + overridden);
    }

    List<Monitoring.Deployed> deployed() {
        return operations.deployed().stream()
                .sorted(Comparator.comparing(DeployedOperation::name))
                .map(each -> new Monitoring.Deployed(
                        each.name(),
                        describeKey(each),
                        describeStore(each.operation().store()),
                        retention(each.operation().definition())))
                .toList();
    }

    /** Returns zero for a job that follows its schedule, because its records expire at the next tick. */
    private static Duration retention(Definition definition) {
        return definition.followsSchedule() ? Duration.ZERO : definition.retention();
    }

    private String describeStore(IdempotencyStore store) {
        for (Datasource each : stores.datasources().all()) {
            if (each.databases().store().equals(store)) {
                return each.name().isDefault()
                        ? "database"
                        : "database" + StoreStatus.PART + each.name().name();
            }
        }
        if (store instanceof CircuitBreaker) {
            return "redis";
        }
        return stores.memory().isPresent() ? "memory" : "custom";
    }

    private String describeKey(DeployedOperation deployed) {
        Definition definition = deployed.operation().definition();
        String header =
                "header " + definition.keyHeader().orElse(settings.http().keyHeader());
        return switch (definition.type()) {
            case HEADER -> header;
            case OPTIONAL_HEADER -> "optional " + header;
            case TOKEN -> "token in " + header;
            case PARAM, OPTIONAL_PARAM ->
                (definition.type() == KeyType.OPTIONAL_PARAM ? "optional " : "")
                        + deployed.method()
                                .map(method -> describeExpressions(definition, method.method()))
                                .orElse("passed by the caller");
        };
    }

    private static String describeExpressions(Definition definition, Method method) {
        List<String> parts = new ArrayList<>(definition.key());
        for (Parameter parameter : method.getParameters()) {
            if (parameter.isAnnotationPresent(IdempotencyKey.class)) {
                parts.add("@IdempotencyKey " + parameter.getName());
            }
        }
        definition.period().ifPresent(period -> parts.add("once per " + length(period)));
        return String.join(", ", parts);
    }

    private static String length(Period period) {
        return period.fixed().map(fixed -> Durations.spellOut(fixed.length())).orElse("tick");
    }
}
