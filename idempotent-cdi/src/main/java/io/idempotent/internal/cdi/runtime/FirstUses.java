// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.OperationBuilder;
import io.idempotent.internal.check.DeployedApplication;
import io.idempotent.internal.check.changes.TakenNames;
import io.idempotent.internal.feature.datasource.Datasource;
import io.idempotent.internal.feature.datasource.Datasources;
import io.idempotent.internal.feature.datasource.OneDatabase;
import io.idempotent.internal.feature.datasource.OutlivedRecords;
import io.idempotent.internal.feature.datasource.SchemaDrop;
import io.idempotent.internal.feature.datasource.SchemaDropObserver;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.server.ApplicationName;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.support.settings.Findings;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Runs what must happen before an operation first uses its database. That is when the database is opened, or when the
 * operation is defined, whichever is later. Thread-safe.
 */
final class FirstUses {
    private final Datasources datasources;
    private final TakenNames names;
    private final SchemaDropObserver observer;
    private final OutlivedRecords outlived;

    /** The operations, each with the name of its class. */
    private final Map<Definition, String> operations = new ConcurrentHashMap<>();

    /** The open databases, without those of tenants, which only a call for that tenant can reach. */
    private final Map<Datasource, SqlStore> open = new ConcurrentHashMap<>();

    /** Each database is examined once, even if it takes several tries to open it. */
    private final Map<Datasource, SchemaDrop> drops = new ConcurrentHashMap<>();

    FirstUses(DeployedApplication application, Stores stores, Findings findings) {
        Optional<String> name = ApplicationName.find(application.server(), ConfigProvider.getConfig());
        this.datasources = stores.datasources();
        this.names = new TakenNames(name, findings);
        this.observer = new SchemaDropObserver(stores.cachedLookup(), application.modules(), application.jpaUnits());
        this.outlived = new OutlivedRecords(name, findings);
    }

    void opened(SqlStore database) {
        Datasource datasource =
                datasources.find(database.database().datasource()).orElseThrow();
        if (datasource.databases() instanceof OneDatabase) {
            drops.computeIfAbsent(datasource, any -> observer.observe(database));
            open.put(datasource, database);
        }
        try {
            prepare(datasource, database, operations);
        } catch (RuntimeException rejected) {
            open.remove(datasource);
            throw rejected;
        }
    }

    void defined(Definition definition, Class<?> declaring) {
        operations.put(definition, declaring.getName());
        try {
            open.forEach(
                    (datasource, database) -> prepare(datasource, database, Map.of(definition, declaring.getName())));
        } catch (RuntimeException rejected) {
            operations.remove(definition);
            throw rejected;
        }
    }

    /** Returns the class of the application that is defining an operation with a builder on this thread. */
    static Class<?> findCallerOfBuilder() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                        .dropWhile(type -> type != OperationBuilder.class)
                        .filter(type -> type != OperationBuilder.class)
                        .findFirst())
                .orElse(OperationBuilder.class);
    }

    private void prepare(Datasource datasource, SqlStore database, Map<Definition, String> candidates) {
        Map<Definition, String> here = new HashMap<>(candidates);
        here.keySet().removeIf(definition -> !datasources.of(definition.name()).contains(datasource));
        names.check(database, here);
        outlived.remove(
                drops.getOrDefault(datasource, new SchemaDrop.None()),
                database,
                here.keySet().stream().map(Definition::name).sorted().toList());
    }
}
