// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource.database;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.idempotent.internal.operator.OperatorRecords;

/** The databases behind one datasource, as operators query them: its only one, or that of each tenant. */
public interface QueriedDatabases {

    /** A query or a change in one database. It gets the tenant to whom that whole database belongs, if any. */
    interface Step<T> extends BiFunction<Optional<String>, OperatorRecords, T> {}

    /** Runs a query in each database that is not known to be down, and concatenates the results. */
    <T> List<T> fromAll(Step<List<T>> query);

    /** Runs a step in the database that has a tenant's records. Returns empty if there is no such database. */
    <T> Optional<T> inOne(Optional<String> tenant, Step<Optional<T>> step);

    /** Returns whether {@link #fromAll} leaves no database out. */
    boolean areAllUp();

    /** Returns the only database of a datasource, whose failure fails each query. */
    static QueriedDatabases of(Supplier<OperatorRecords> database) {
        return new QueriedDatabases() {
            @Override
            public <T> List<T> fromAll(Step<List<T>> query) {
                return query.apply(Optional.empty(), database.get());
            }

            @Override
            public <T> Optional<T> inOne(Optional<String> tenant, Step<Optional<T>> step) {
                return step.apply(Optional.empty(), database.get());
            }

            @Override
            public boolean areAllUp() {
                return true;
            }
        };
    }
}
