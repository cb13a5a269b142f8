// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import io.idempotent.internal.check.DeployedApplication;
import io.idempotent.internal.feature.datasource.CachedLookup;
import io.idempotent.internal.server.DeclaredDatasources.Declaration;
import io.idempotent.internal.server.DeclaredDatasources.InJndi;
import io.idempotent.internal.server.DeclaredDatasources.OfRepository;
import io.idempotent.internal.server.DeclaredDatasources.Reference;
import io.idempotent.internal.server.jpa.JpaUnit;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.DatabaseLocation;
import io.idempotent.internal.store.sql.schema.SchemaState;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.tx.OwnTransactions;

import static io.idempotent.internal.server.jpa.PersistenceUnits.DEFAULT_DATASOURCE;

/**
 * Resolves those declarations of datasources whose meaning only the running server knows: a reference, the store of a
 * repository, and a persistence unit that names no datasource.
 */
@NotThreadSafe
final class DatasourceCandidates {
    /** Begins the name of a unit's datasource, whose JNDI name no provider shows. */
    private static final String OF_UNIT = "persistence-unit/";

    private final DeployedApplication application;
    private final CachedLookup server;

    /** The units that name no datasource, and have not got the default one. */
    private final Set<String> redirected = new TreeSet<>();

    /** The lookup gets a name for each datasource that only a unit has. */
    DatasourceCandidates(DeployedApplication application, CachedLookup server) {
        this.application = application;
        this.server = server;
    }

    /** Returns the choice among the declarations, without those that only repeat another one's database. */
    DatasourceChoice resolve() {
        try {
            return OwnTransactions.outsideTransaction(
                    server, () -> new DatasourceChoice(merge(application.declaredDatasources(this::findNameFor))));
        } catch (RuntimeException failure) {
            throw failure;
        } catch (Exception failure) {
            throw new IllegalStateException("The application's datasources could not be examined", failure);
        }
    }

    /**
     * Returns an error if {@link #resolve} has found a unit with another datasource than the default one, and the default
     * one has the library's tables. Earlier deployments may have stored their records there.
     */
    Optional<Problem> findEarlierRecords(Settings settings) {
        if (redirected.isEmpty()
                || server.jndi(Object.class, DEFAULT_DATASOURCE).isEmpty()
                || SchemaState.of(server, DEFAULT_DATASOURCE, settings, Dialects::of) == SchemaState.MISSING) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Message.NO_STORE,
                "idempotent.datasource",
                "is not set, and the server has given the persistence units " + redirected + " another datasource than "
                        + DEFAULT_DATASOURCE + ", which may have earlier records. Set idempotent.datasource to the JNDI"
                        + " name of their datasource if no retry is pending, and otherwise to " + DEFAULT_DATASOURCE));
    }

    /** Returns the name of the datasource that the server has given to a unit which names none. */
    private String findNameFor(String unitName) {
        try {
            for (JpaUnit unit : application.jpaUnits().find()) {
                Optional<?> own = unit.name().equals(unitName) ? unit.datasource() : Optional.empty();
                if (own.isPresent() && !usesDefault(unit)) {
                    server.bind(OF_UNIT + unitName, own.get());
                    redirected.add(unitName);
                    return OF_UNIT + unitName;
                }
            }
        } catch (ReflectiveOperationException otherVersion) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "A persistence unit could not be read", otherVersion);
        }
        return DEFAULT_DATASOURCE;
    }

    /** If neither responds, the unit counts as using the default, whose check then reports the outage. */
    private boolean usesDefault(JpaUnit unit) {
        Optional<DatabaseLocation> own = DatabaseLocation.of(unit, Dialects::find);
        Optional<DatabaseLocation> usual = DatabaseLocation.of(server, DEFAULT_DATASOURCE, Dialects::find);
        return own.isPresent() ? usual.filter(own.get()::isSameAs).isPresent() : usual.isEmpty();
    }

    /** A declaration with a name of its own is never left out, so the merge cannot replace it by another. */
    private List<Declaration> merge(List<Declaration> declared) {
        List<Declaration> kept = new ArrayList<>(
                declared.stream().filter(each -> !isIndirect(each)).toList());
        for (Declaration each : declared) {
            if (isIndirect(each)) {
                Declaration resolved = each instanceof Reference reference ? resolve(reference, declared) : each;
                if (kept.stream().noneMatch(other -> leadToOneDatabase(resolved, other))) {
                    kept.add(resolved);
                }
            }
        }
        return kept;
    }

    private static boolean isIndirect(Declaration declaration) {
        return declaration instanceof Reference
                || declaration instanceof OfRepository
                || declaration.name().startsWith(OF_UNIT);
    }

    /** Payara binds a WAR's names only after the library has started. A single reference can wait for that. */
    private Declaration resolve(Reference reference, List<Declaration> all) {
        boolean isUsable = server.jndi(Object.class, reference.jndiName()).isPresent()
                || (all.size() == 1 && application.server().isInServer());
        return isUsable ? new InJndi(reference.jndiName()) : reference;
    }

    private boolean leadToOneDatabase(Declaration one, Declaration other) {
        return locate(one)
                .flatMap(first -> locate(other).filter(first::isSameAs))
                .isPresent();
    }

    private Optional<DatabaseLocation> locate(Declaration declaration) {
        return Optional.of(declaration)
                .filter(Declaration::isUsableAsSetting)
                .flatMap(usable -> DatabaseLocation.of(server, usable.name(), Dialects::find));
    }
}
