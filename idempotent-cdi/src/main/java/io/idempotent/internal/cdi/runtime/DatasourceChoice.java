// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.List;
import java.util.Optional;

import io.idempotent.internal.server.DeclaredDatasources;
import io.idempotent.internal.server.DeclaredDatasources.Declaration;
import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Chooses the datasource of an application that has no store. The server's default datasource is no fallback, because
 * it is temporary.
 */
record DatasourceChoice(List<Declaration> declarations) {
    /** Returns the name of the only datasource. Declarations of one name, such as a definition and its use, count once. */
    Optional<String> theOnlyOne() {
        return names().size() == 1 && declarations.stream().anyMatch(Declaration::isUsableAsSetting)
                ? Optional.of(names().get(0))
                : Optional.empty();
    }

    /** Returns the error for an application that leaves no single choice. */
    Problem problem() {
        List<String> listed = names().stream().map(this::describe).toList();
        return new Problem(
                Message.NO_STORE,
                "idempotent.datasource",
                "there is no store, and the application declares "
                        + (listed.isEmpty() ? "no datasource" : String.join(", and ", listed))
                        + ". In your MicroProfile Config properties, set idempotent.datasource to the JNDI name or the"
                        + " bean name of the datasource that your idempotent methods write to. If they write to no"
                        + " database, set idempotent.redis.address"
                        + (declarations.contains(new DeclaredDatasources.OfOtherUnit())
                                ? ". " + PersistenceUnits.USE_JTA
                                : ""));
    }

    private String describe(String name) {
        boolean isUsable = declarations.stream().anyMatch(each -> each.name().equals(name) && each.isUsableAsSetting());
        return isUsable ? "'" + name + "'" : "one whose name the library cannot use (" + name + ")";
    }

    private List<String> names() {
        return declarations.stream().map(Declaration::name).distinct().toList();
    }
}
