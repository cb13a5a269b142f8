// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

/** What the application's persistence units have done to their tables in one database, at this start. */
public sealed interface SchemaDrop {
    /** No unit in this database is set to drop its tables. */
    record None() implements SchemaDrop {}

    /**
     * All units in this database have new tables.
     *
     * @param seenAt the value of {@link System#nanoTime()} when that was observed
     */
    record Done(long seenAt) implements SchemaDrop {}

    /**
     * A unit is set to drop its tables, but earlier data may still exist.
     *
     * @param reason says why, as a clause
     */
    record Partial(String reason) implements SchemaDrop {}
}
