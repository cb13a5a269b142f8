// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * Issues document numbers, for example for invoices. Numbers start at 1 for each tenant and series, increase, and are
 * never issued twice. You can inject this interface if {@code idempotent.datasource} is set.
 *
 * <p>A number is issued in its own transaction, and stays used even if the caller's transaction rolls back. Numbers can
 * therefore have gaps: do not use them if the law requires gapless numbering.
 *
 * <p>Get the number before your transaction begins, because inside a transaction it needs a second connection. If
 * {@code idempotent.sql.number-block} is above 1, each node reserves that many numbers at once, and issues them from
 * memory without a connection. Gaps are then larger, and numbers from two nodes are not in time order. A node caches
 * the blocks of its 10,000 most recently used series. The remaining numbers of an evicted block are never issued.
 *
 * <p>Thread-safe.
 */
public interface DocumentNumbers {

    /**
     * Issues the next number of a series for the current tenant. The application's {@code TenantResolver} identifies
     * the tenant.
     *
     * @param series the name of the series, 1 to 100 characters; names that differ in case or in spaces are two series
     * @return a number that no other call gets, at least 1
     * @throws IdempotencyException with {@link Refusal#UNAVAILABLE} if the database is unavailable; a number may be
     *     skipped
     */
    long next(String series);
}
