// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check.changes;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import io.idempotent.KeyType;
import io.idempotent.internal.declaration.DeployedOperation;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.sql.admin.SqlKeyShapes;
import io.idempotent.internal.store.sql.admin.SqlKeyShapes.Shape;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.value.key.Shapes;

/**
 * Fails the startup after an operation's key or store has changed. The operation would not find its
 * earlier records, so retries of those calls would run again.
 */
final class ChangedKeys {
    private ChangedKeys() {}

    static void check(
            SqlKeyShapes stored, Collection<DeployedOperation> deployed, boolean hasTenants, Findings findings) {
        SortedMap<String, Shape> shapes = new TreeMap<>();
        deployed.forEach(each -> shapes.put(each.name(), shape(each, hasTenants)));
        List<String> changed = stored.replace(shapes, name -> findings.isSuppressed(problem(name)));
        findings.reject(changed.stream().map(ChangedKeys::problem).toList());
    }

    private static Problem problem(String operation) {
        return new Problem(
                Message.KEY_CHANGED,
                "operation '" + operation + "'",
                "its key or its store has changed since the last startup, so retries of earlier calls would run again. If"
                        + " retries are pending, restore the key's parts and their types, 'type', 'includePrincipal',"
                        + " 'durability', the datasource and the TenantResolver. Otherwise "
                        + Problem.suppressing(operation, Message.KEY_CHANGED) + " for one startup."
                        + " If you restore a key or store, do so before this node takes calls, or their retries run"
                        + " again. docs/reference/compatibility.md lists the safe changes");
    }

    private static Shape shape(DeployedOperation deployed, boolean hasTenants) {
        Operation operation = deployed.operation();
        return new Shape(
                describe(operation, hasTenants, Shapes.ofDigest(deployed.keys())),
                describe(operation, hasTenants, Shapes.ofValues(deployed.keys())));
    }

    /**
     * Returns a description of everything that determines an operation's keys and its store. Its hash is stored and
     * compared at the next startup to detect a change, so the wording must stay the same.
     */
    private static String describe(Operation operation, boolean hasTenants, List<String> parts) {
        Definition definition = operation.definition();
        return (operation.recordsInTransaction() ? "database" : "volatile")
                + (hasTenants ? " tenant" : "")
                + (definition.hasKeysPerCaller() ? " principal" : "")
                + (definition.type() == KeyType.TOKEN ? " token " : " ")
                + String.join(", ", parts);
    }
}
