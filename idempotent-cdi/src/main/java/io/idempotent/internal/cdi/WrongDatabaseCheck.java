// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.platform.PersistenceUnits;
import io.idempotent.internal.platform.ServerNames;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.sql.schema.DatabaseLocation;

/** Warns if the records are not where the application's data is. No error: its idempotent methods may write elsewhere. */
record WrongDatabaseCheck(ServerLookup server, String datasource, DatabaseLocation records) {
    private static final String PLACE = "idempotent.datasource";

    /** Takes the datasources of the persistence units. */
    List<Problem> warnings(List<String> ofUnits) {
        List<Problem> warnings = new ArrayList<>();
        if (!ofUnits.isEmpty()
                && !ofUnits.contains(datasource)
                && ofUnits.stream().allMatch(this::isElsewhere)) {
            warnings.add(new Problem(
                    Message.DATABASE_WITHOUT_PERSISTENCE_UNIT,
                    PLACE,
                    "is " + datasource
                            + ", but no persistence unit uses that database, so the records are not stored with your"
                            + " data; set idempotent.datasource=" + String.join(" or ", ofUnits)));
        }
        if (ServerNames.isTemporaryDatabase(records.url()) && isDefault()) {
            warnings.add(new Problem(
                    Message.TEMPORARY_DATABASE,
                    PLACE,
                    "is " + datasource
                            + ", the server's default database, which loses its records at each restart, so duplicates"
                            + " then run again; in production, name the datasource that your methods write to"));
        }
        return warnings;
    }

    /** A name that only its own module resolves is hardly an alias of the default. */
    private boolean isElsewhere(String other) {
        return DatabaseLocation.of(server, other)
                .map(location -> !location.equals(records))
                .orElse(ServerNames.isDefaultDatasource(datasource) && !ServerNames.isDefaultDatasource(other));
    }

    private boolean isDefault() {
        return ServerNames.isDefaultDatasource(datasource)
                || DatabaseLocation.of(server, PersistenceUnits.DEFAULT_DATASOURCE)
                        .equals(Optional.of(records));
    }
}
