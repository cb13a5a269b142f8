// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.idempotent.IdempotencyRecords;

/** Adds the queries that only the console uses to the public {@link IdempotencyRecords}. */
public interface OperatorRecords extends IdempotencyRecords {

    /**
     * Lists the newest calls whose key has the given part, or whose declared child key begins with it. A database that
     * fails is a gap in the result.
     *
     * @param isTimeUp ends the search after its current statement
     */
    SearchResult findByKeyPart(String part, int most, BooleanSupplier isTimeUp);

    /** Reads a record by its id. Returns empty if the record has changed since that id was given out. */
    Optional<RecordDetails> readDetails(String id);

    /** Reads the record that an id refers to, even if it has changed since. Returns empty if it has been deleted. */
    Optional<CurrentCall> readCurrent(String id);

    /**
     * Checks a result like {@code happenedWithJson}, but stores nothing.
     *
     * @return the result as a retry would get it, as JSON; empty if the record has changed
     */
    Optional<String> previewResult(String id, String json);
}
