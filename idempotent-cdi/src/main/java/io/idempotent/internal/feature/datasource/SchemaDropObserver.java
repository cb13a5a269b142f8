// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.idempotent.internal.server.jpa.JpaUnit;
import io.idempotent.internal.server.jpa.JpaUnits;
import io.idempotent.internal.server.jpa.LoadScripts;
import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.store.sql.admin.SqlEntityTables;
import io.idempotent.internal.store.sql.admin.SqlEntityTables.Age;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.DatabaseLocation;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.tx.OwnTransactions;

/**
 * Finds out whether the application's data in a database was dropped at this start. It asks the running persistence
 * units for their settings and datasources, and then looks at their tables.
 */
public record SchemaDropObserver(ServerLookup server, List<ClassLoader> modules, JpaUnits running) {
    /** Opens no connection unless a unit is set to drop its tables, and never throws. */
    public SchemaDrop observe(SqlStore database) {
        List<JpaUnit> units = running.find();
        if (units.stream().noneMatch(SchemaDropObserver::isSetToDrop)) {
            return new SchemaDrop.None();
        }
        try {
            return OwnTransactions.outsideTransaction(server, () -> observe(database, units));
        } catch (Exception failure) {
            RedactedSqlError.log(
                    System.Logger.Level.DEBUG, "The tables of the entities could not be examined", failure);
            return new SchemaDrop.Partial("the tables of the entities could not be examined");
        }
    }

    private SchemaDrop observe(SqlStore database, List<JpaUnit> units) throws Exception {
        DatabaseLocation records = DatabaseLocation.of(
                        server, database.database().datasource().name(), Dialects::find)
                .orElseThrow();
        // A unit whose database is unknown may be in this one. If it is not, its tables will be missing.
        List<JpaUnit> here = units.stream()
                .filter(unit -> DatabaseLocation.of(unit, Dialects::find)
                        .map(records::isSameAs)
                        .orElse(true))
                .toList();
        if (here.stream().noneMatch(SchemaDropObserver::isSetToDrop)) {
            return new SchemaDrop.None();
        }
        if (!here.stream().allMatch(SchemaDropObserver::isSetToDrop)
                || units.size() < PersistenceUnits.countJtaUnits(modules)) {
            return new SchemaDrop.Partial("another persistence unit may keep its data in the same database");
        }
        return examineTables(SqlAdmin.of(database).entityTables(), here);
    }

    private SchemaDrop examineTables(SqlEntityTables tables, List<JpaUnit> units) throws Exception {
        Map<String, Age> ages = new TreeMap<>();
        for (JpaUnit unit : units) {
            if (!unit.isStarted()) {
                return new SchemaDrop.Partial("the unit '" + unit.name() + "' drops its tables only at its first use,"
                        + " unless it has eclipselink.deploy-on-startup=true");
            }
            LoadScripts scripts = LoadScripts.of(unit, modules);
            for (String table : unit.tables()) {
                if (!ages.containsKey(table)) {
                    ages.put(table, tables.examine(table, scripts.countRows(table)));
                }
            }
        }
        List<String> old = ages.keySet().stream()
                .filter(table -> ages.get(table) == Age.OLD)
                .toList();
        if (!old.isEmpty()) {
            return new SchemaDrop.Partial("the tables " + old + " may have rows from before this start");
        }
        return ages.containsValue(Age.NEW) ? new SchemaDrop.Done(System.nanoTime()) : new SchemaDrop.None();
    }

    private static boolean isSetToDrop(JpaUnit unit) {
        try {
            return unit.dropsTables();
        } catch (ReflectiveOperationException | RuntimeException otherVersion) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "A persistence unit could not be read", otherVersion);
            return false;
        }
    }
}
