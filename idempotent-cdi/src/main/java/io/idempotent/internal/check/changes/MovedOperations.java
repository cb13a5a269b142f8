// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check.changes;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.idempotent.internal.declaration.DeployedOperation;
import io.idempotent.internal.feature.datasource.Datasource;
import io.idempotent.internal.feature.datasource.Datasources;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.store.sql.admin.SqlKeyShapes.Shape;
import io.idempotent.internal.store.sql.admin.SqlOperationNames;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Rejects an operation that has moved to another database, where it does not find its earlier records. Thread-safe.
 *
 * <p>There are two signs of a move. A database may still have recent records of an operation that now runs elsewhere.
 * And each database stores a key shape for every annotated method, which for a method that runs elsewhere is
 * {@link #ELSEWHERE}. So the new database notices a move too, even if the application no longer opens the old one.
 */
public final class MovedOperations {
    /** The hash of this string is stored, so the wording must stay the same. */
    private static final String ELSEWHERE = "in another datasource";

    private final Datasources datasources;
    private final Findings findings;

    /** The operation names in the newest records of each database, as they were when the database was opened. */
    private final Map<Datasource, Set<String>> recent = new ConcurrentHashMap<>();

    public MovedOperations(Datasources datasources, Findings findings) {
        this.datasources = datasources;
        this.findings = findings;
    }

    /**
     * Compares the operations with what the databases have stored, and rejects moved operations and changed keys. Call
     * it whenever a database has been opened, because only then is it known which datasources lead to that database.
     *
     * @param methods the operations of the annotated methods
     * @param operations the names of all operations
     */
    public void check(
            SqlStore opened, List<DeployedOperation> methods, Collection<String> operations, boolean hasTenants) {
        if (!datasources.hasNamed()) {
            ChangedKeys.check(SqlAdmin.of(opened).keyShapes(), methods, hasTenants, findings);
            return;
        }
        for (Datasource each : datasources.all()) {
            Optional<SqlStore> tables = each.tables();
            if (tables.isPresent() && each.isUp()) {
                check(each, SqlAdmin.of(tables.get()), methods, hasTenants);
            }
        }
        operations.forEach(this::check);
    }

    private void check(Datasource datasource, SqlAdmin admin, List<DeployedOperation> methods, boolean hasTenants) {
        List<DeployedOperation> here =
                methods.stream().filter(each -> runsIn(each.name(), datasource)).toList();
        ChangedKeys.check(admin.keyShapes(), here, hasTenants, findings);
        SortedMap<String, Shape> elsewhere = new TreeMap<>();
        methods.stream()
                .filter(each -> runsOutside(each.name(), datasource))
                .forEach(each -> elsewhere.put(each.name(), new Shape(ELSEWHERE, ELSEWHERE)));
        List<String> moved =
                admin.keyShapes().replace(elsewhere, name -> findings.isSuppressed(problem(name, datasource)));
        findings.reject(moved.stream().map(name -> problem(name, datasource)).toList());
        if (!recent.containsKey(datasource)) {
            recent.put(
                    datasource,
                    admin.operationNames().recentExcept(Set.of()).stream()
                            .map(SqlOperationNames.Recent::name)
                            .collect(Collectors.toSet()));
        }
    }

    /** Rejects the operation if another database has recent records of it. This method queries no database. */
    public void check(String operation) {
        recent.forEach((datasource, names) -> {
            if (runsOutside(operation, datasource)
                    && SqlAdmin.of(datasource.tables().orElseThrow())
                            .operationNames()
                            .listedNames(operation)
                            .anyMatch(names::contains)) {
                findings.reject(List.of(problem(operation, datasource)));
            }
        });
    }

    /** An operation without a database counts for every database, so that a change of its key or store is noticed. */
    private boolean runsIn(String operation, Datasource datasource) {
        Set<Datasource> own = datasources.of(operation);
        return own.isEmpty() || own.stream().anyMatch(datasource::sharesTablesWith);
    }

    private boolean runsOutside(String operation, Datasource datasource) {
        Set<Datasource> own = datasources.of(operation);
        return !own.isEmpty() && own.stream().allMatch(datasource::differsFrom);
    }

    private Problem problem(String operation, Datasource seenIn) {
        String earlier = datasources.all().stream()
                .filter(seenIn::sharesTablesWith)
                .findFirst()
                .orElse(seenIn)
                .name()
                .name();
        return new Problem(
                Message.MOVED_OPERATION,
                "operation '" + operation + "'",
                "has moved to the datasource '"
                        + datasources.of(operation).iterator().next().name().name()
                        + "', and does not find the records that it left in '" + earlier
                        + "', so retries of earlier calls run again. If retries are pending, restore its datasource."
                        + " Otherwise " + Problem.suppressing(operation, Message.MOVED_OPERATION));
    }
}
