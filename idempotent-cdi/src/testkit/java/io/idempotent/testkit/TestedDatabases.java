// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArraySet;
import javax.sql.DataSource;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.internal.feature.datasource.DatabasePerTenant;
import io.idempotent.internal.feature.datasource.Datasource;
import io.idempotent.internal.feature.datasource.Datasources;
import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.store.sql.SqlDatabase;

/** Finds the databases that the call under test may write to. */
final class TestedDatabases {
    private final Datasources datasources;
    private final Set<String> ignored = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<OpenDatabase> ofTenants = new CopyOnWriteArraySet<>();

    TestedDatabases(Datasources datasources, Set<String> ignoredTables) {
        this.datasources = datasources;
        ignored.addAll(ignoredTables);
        ignored.add("INFORMATION_SCHEMA.*");
    }

    /** Runs on the method's thread, because the test's thread may have no tenant. */
    void rememberTenant(Call call) {
        for (Datasource datasource : datasources.all()) {
            if (datasource.databases() instanceof DatabasePerTenant tenants
                    && call.origin().tenant().isPresent()) {
                ofTenants.add(tenants.current());
            }
        }
    }

    /** Calls the reconcilers now, so that a test need not wait for {@code idempotent.reconcile.interval}. */
    void reconcile() throws Exception {
        for (OpenDatabase database : listDatabases()) {
            database.reconciliation().ask(Runnable::run);
        }
    }

    TableChecksums readTables() throws Exception {
        List<SqlDatabase> databases =
                listDatabases().stream().map(open -> open.sql().database()).toList();
        databases.forEach(database -> ignored.addAll(database.tableNames().tables()));
        TableChecksums tables = new TableChecksums(ignored);
        for (SqlDatabase database : databases) {
            database.read(session -> tables.add(session.connection()));
        }
        // With a database per tenant, a bean may be a router that needs a tenant on this thread.
        if (ofTenants.isEmpty()) {
            for (Instance.Handle<DataSource> bean :
                    CDI.current().select(DataSource.class, Any.Literal.INSTANCE).handles()) {
                readBean(bean, tables);
            }
        }
        if (!tables.hasDatabase()) {
            tables.requireAllReadable();
            throw new UntestableCallError("there is no database whose tables could be compared. Set"
                    + " idempotent.datasource for this test, or use Deliveries.assertOnce.");
        }
        return tables;
    }

    private void readBean(Instance.Handle<DataSource> handle, TableChecksums tables) {
        Bean<DataSource> bean = handle.getBean();
        String name = "datasource:"
                + Objects.requireNonNullElse(bean.getName(), bean.getBeanClass().getSimpleName());
        if (ignored.contains(name)) {
            return;
        }
        try (Connection connection = handle.get().getConnection()) {
            tables.addIfNew(connection);
        } catch (SQLException | RuntimeException failure) {
            tables.addUnreadable(name, failure);
        }
    }

    private List<OpenDatabase> listDatabases() {
        List<OpenDatabase> databases = new ArrayList<>(ofTenants);
        for (Datasource datasource : datasources.distinct()) {
            if (ofTenants.isEmpty() || !(datasource.databases() instanceof DatabasePerTenant)) {
                databases.add(datasource.databases().current());
            }
        }
        return databases;
    }
}
