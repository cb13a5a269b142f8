// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.List;
import java.util.Optional;

import io.idempotent.DocumentNumbers;
import io.idempotent.KeyType;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/** Rejects the operations that cannot work with the datasource that they name. */
public record DatasourceCheck(boolean hasTransactions, boolean isPerTenant) {
    /** Returns why the operation cannot use a datasource other than {@code idempotent.datasource}, if it cannot. */
    public List<Problem> problems(Definition definition, DatasourceName named, String place) {
        return explainUnsupported(definition, named)
                .map(reason -> new Problem(
                        Message.UNSUPPORTED_WITH_DATASOURCE, place, "names the " + named.place() + ", but " + reason))
                .stream()
                .toList();
    }

    /** Returns the problems of an application whose operations name datasources, but that has no default one. */
    public static List<Problem> withoutDefault(DeployedApplication application) {
        return application.beansInjecting(DocumentNumbers.class).stream()
                .map(bean -> new Problem(
                        Message.UNSUPPORTED_WITH_DATASOURCE,
                        bean.getName(),
                        "injects DocumentNumbers, whose counters are only stored in the default datasource; set"
                                + " idempotent.datasource. First let every operation name its datasource, or the"
                                + " setting changes its store"))
                .toList();
    }

    private Optional<String> explainUnsupported(Definition definition, DatasourceName named) {
        if (!hasTransactions) {
            return Optional.of("this server has no Jakarta Transactions, which durable operations need; use a server"
                    + " that has them");
        }
        if (isPerTenant) {
            return Optional.of("TenantDatabases lists and routes only the databases of idempotent.datasource; remove"
                    + " the operation's datasource if it writes to the tenant's database, or else deploy the"
                    + " operation in an application of its own");
        }
        if (definition.type() == KeyType.TOKEN) {
            return Optional.of("all one-time tokens are stored in idempotent.datasource, or a token could be used once"
                    + " in each database; choose KeyType.HEADER, or set idempotent.datasource=" + named.name()
                    + " if all other operations name their datasources"
                    + Problem.HIDES_RECORDS);
        }
        return Optional.empty();
    }
}
