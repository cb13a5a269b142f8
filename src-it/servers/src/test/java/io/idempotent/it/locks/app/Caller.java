// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.app;

/** How a request takes the lock of its articles. Under the lock, it adds one to the total of each article. */
public enum Caller {
    /** The lock is itself a method of a stateless EJB. */
    EJB_METHOD,
    /** The request calls {@code Articles.restock} outside a transaction, so the lock begins its own. */
    OWN_TRANSACTION,
    /** An EJB calls {@code Articles.restock} first in its transaction. */
    JOINED,
    /** An EJB takes the same lock first in its transaction, and then reads with {@code FOR UPDATE}. */
    JOINED_FOR_UPDATE,
    /** The request calls {@code GoodsReceipts.receive} outside a transaction. */
    RECEIPT,
    /** An EJB calls {@code GoodsReceipts.receive}. */
    RECEIPT_IN_EJB,
    /** The request runs a batch, each of whose items calls {@code Articles.restock}. */
    BATCH,
    /** An EJB locks all articles, and then does the work. */
    LOCKS_FIRST,
    /** An EJB inserts a row, locks all articles, and then does the work. */
    WRITES_FIRST,
    /** An EJB reads a row, locks all articles, and then does the work. */
    READS_FIRST,
    /** An EJB reads a row, takes locks that suppress the need for READ COMMITTED, and reads with {@code FOR UPDATE}. */
    READS_FOR_UPDATE,
    /** The request takes that unchecked lock outside a transaction. */
    UNCHECKED_IN_OWN_TRANSACTION
}
