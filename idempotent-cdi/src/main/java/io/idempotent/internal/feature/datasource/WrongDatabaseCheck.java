// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.idempotent.internal.server.DeclaredDatasources;
import io.idempotent.internal.server.DeclaredDatasources.Declaration;
import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.server.jpa.JpaUnit;
import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.DatabaseLocation;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Reports that the library's records are not in the database that holds the application's data. That is an error only
 * for the server's default datasource, because the idempotent methods may write to another database than the
 * persistence units.
 */
public record WrongDatabaseCheck(ServerLookup server, String datasource, DatabaseLocation records) {
    private static final String PLACE = "idempotent.datasource";

    /** Returns an error if the setting names the server's default datasource, and all declared ones lead elsewhere. */
    public List<Problem> errors(Supplier<List<Declaration>> declarations) {
        List<Declaration> declared = ServerNames.isDefaultDatasource(datasource) ? declarations.get() : List.of();
        if (declared.isEmpty() || !declared.stream().allMatch(this::isElsewhere)) {
            return List.of();
        }
        return List.of(new Problem(
                Message.DATABASE_WITHOUT_PERSISTENCE_UNIT,
                PLACE,
                "is " + datasource + ", the server's default, but the application's data is in "
                        + declared.stream().map(Declaration::name).distinct().collect(Collectors.joining(" and "))
                        + ", so a retry after a restart would run again; delete the setting, or name the datasource"
                        + " that your methods write to" + Problem.HIDES_RECORDS));
    }

    /** A declaration without a usable name may stand for the server's default datasource. */
    private boolean isElsewhere(Declaration declared) {
        if (declared instanceof DeclaredDatasources.InJndi) {
            return isElsewhere(declared.name());
        }
        return declared.isUsableAsSetting()
                && DatabaseLocation.of(server, declared.name(), Dialects::find)
                        .filter(other -> !other.isSameAs(records))
                        .isPresent();
    }

    /**
     * Returns the warnings.
     *
     * @param ofUnits the datasource names that the application's persistence units declare
     * @param running finds the running units, to which the server may have given another datasource
     */
    public List<Problem> warnings(List<String> ofUnits, Supplier<List<JpaUnit>> running) {
        List<Problem> warnings = new ArrayList<>();
        if (!ofUnits.isEmpty()
                && !ofUnits.contains(datasource)
                && ofUnits.stream().allMatch(this::isElsewhere)
                && running.get().stream().noneMatch(this::isHere)) {
            warnings.add(new Problem(
                    Message.DATABASE_WITHOUT_PERSISTENCE_UNIT,
                    PLACE,
                    "is " + datasource
                            + ", but no persistence unit uses that database, so the records are not stored with your"
                            + " data; set idempotent.datasource=" + String.join(" or ", ofUnits)
                            + Problem.HIDES_RECORDS));
        }
        if (ServerNames.isTemporaryDatabase(records.url()) && isDefault()) {
            warnings.add(
                    new Problem(
                            Message.TEMPORARY_DATABASE,
                            PLACE,
                            "is " + datasource
                                    + ", the server's default database, which loses its records at each restart, so duplicates"
                                    + " then run again. In a cluster, each node has its own copy, and runs every job and every duplicate; in production, name the datasource that your methods write to"));
        }
        return warnings;
    }

    /**
     * Returns whether another datasource points to a different database than the one that holds the library's records.
     *
     * <p>If the other datasource cannot be looked up, it belongs to another module, and only the names can be compared.
     * The databases then count as different only if the library uses the server's default datasource and the other name
     * does not refer to that default.
     */
    private boolean isElsewhere(String other) {
        return DatabaseLocation.of(server, other, Dialects::find)
                .map(location -> !location.isSameAs(records))
                .orElse(ServerNames.isDefaultDatasource(datasource) && !ServerNames.isDefaultDatasource(other));
    }

    private boolean isHere(JpaUnit unit) {
        return DatabaseLocation.of(unit, Dialects::find)
                .filter(records::isSameAs)
                .isPresent();
    }

    private boolean isDefault() {
        return ServerNames.isDefaultDatasource(datasource)
                || DatabaseLocation.of(server, PersistenceUnits.DEFAULT_DATASOURCE, Dialects::find)
                        .filter(records::isSameAs)
                        .isPresent();
    }
}
