// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.IdempotencyKey;
import io.idempotent.KeyType;
import io.idempotent.internal.datasource.CachedLookup;
import io.idempotent.internal.datasource.OneDatabase;
import io.idempotent.internal.monitoring.ActivityLog;
import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.platform.PersistenceUnits;
import io.idempotent.internal.settings.Findings;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.sql.dialect.Dialects;
import io.idempotent.internal.sql.schema.DatabaseLocation;
import io.idempotent.internal.sql.schema.SqlBackend;
import io.idempotent.internal.state.Transaction;
import io.idempotent.internal.tiered.CircuitBreaker;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;
import io.idempotent.internal.tx.ServerTransactions;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Monitoring;
import org.eclipse.microprofile.config.ConfigProvider;

/** Describes the stores and the operations, for the log and the console. */
record StartupReport(DeployedApplication application, Settings settings, Stores stores, Operations operations) {
    /**
     * Logs the startup summary of the stores and operations once the database has passed its checks. With a database
     * per tenant, the summary is logged at once, because those databases are only opened on demand.
     */
    void logWhenReady(Findings findings) {
        if (!(stores.databases().orElse(null) instanceof OneDatabase)) {
            log(stores.databases()
                    .flatMap(any -> settings.datasource())
                    .map(name -> "a database per tenant at " + name));
            return;
        }
        String datasource = settings.datasource().orElseThrow();
        List<String> ofUnits = PersistenceUnits.datasources(application.modules(), ConfigProvider.getConfig());
        ServerLookup server = new CachedLookup(application.server());
        // Look up the transactions and the datasource now, while the thread can resolve their JNDI names.
        Supplier<Optional<Transaction>> transaction = ServerTransactions.of(server);
        SqlBackend.missingDatasource(server, datasource);
        Callable<Optional<DatabaseLocation>> examine = () -> {
            Optional<DatabaseLocation> location = DatabaseLocation.of(server, datasource, Dialects::find);
            location.ifPresent(records -> new WrongDatabaseCheck(server, datasource, records)
                    .warnings(ofUnits)
                    .forEach(findings::warn));
            return location;
        };
        stores.whenOpen(open -> {
            String database;
            try {
                // The application's first call may open the database. The connections for this report must not join
                // that call's transaction.
                database = (transaction.get().isPresent()
                                ? server.bean(ContainerTransactions.class)
                                        .map(OwnTransactions::new)
                                        .orElseThrow()
                                        .suspending(examine)
                                : examine.call())
                        .map(DatabaseLocation::toString)
                        .orElse("a database");
            } catch (Exception unexamined) {
                database = "a database";
            }
            log(Optional.of(database + " at " + datasource));
        });
    }

    private void log(Optional<String> database) {
        Optional<String> other = stores.volatileStore()
                .map(store -> store instanceof CircuitBreaker redis ? redis.server() : kind(store));
        ActivityLog.started(Stream.concat(database.stream(), other.stream()).toList(), deployed());
    }

    List<Monitoring.Deployed> deployed() {
        return operations.deployed().stream()
                .sorted(Comparator.comparing(DeployedOperation::name))
                .map(each -> new Monitoring.Deployed(
                        each.name(),
                        key(each),
                        kind(each.operation().store()),
                        each.operation().definition().retention()))
                .toList();
    }

    private String kind(IdempotencyStore store) {
        if (stores.durable().equals(Optional.of(store))) {
            return "database";
        }
        if (store instanceof CircuitBreaker) {
            return "redis";
        }
        return stores.memory().isPresent() ? "memory" : "custom";
    }

    private String key(DeployedOperation deployed) {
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
                                .map(method -> expressions(definition, method.method()))
                                .orElse("passed by the caller");
        };
    }

    private static String expressions(Definition definition, Method method) {
        return Stream.of(
                        definition.key().stream(),
                        Arrays.stream(method.getParameters())
                                .filter(parameter -> parameter.isAnnotationPresent(IdempotencyKey.class))
                                .map(parameter -> "@IdempotencyKey " + parameter.getName()),
                        definition.period().stream().map(period -> "once per " + period.length()))
                .flatMap(parts -> parts)
                .collect(Collectors.joining(", "));
    }
}
