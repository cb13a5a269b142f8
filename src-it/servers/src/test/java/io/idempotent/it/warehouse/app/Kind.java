// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

/** The kinds of request. Unless its comment names another lock, a kind takes the waiting lock of its article. */
public enum Kind {
    /** The caller has no transaction, so the lock begins its own. */
    RESTOCK,
    /** This is a restock with slow work after its commit. */
    RESTOCK_AND_MAIL,
    /** An EJB takes the lock first in its transaction. */
    RESTOCK_IN_EJB,
    /** An EJB reads a row, and then takes the lock. */
    RESTOCK_AFTER_READ,
    /** A method with a key expression takes the lock. */
    RECEIVE,
    /** An EJB calls that method. */
    RECEIVE_IN_EJB,
    /** A resource method with a header key takes two locks. */
    TRANSFER,
    /** A resource method with a one-time token takes the lock, and draws a document number. */
    ORDER,
    /** A batch has two items, each of which takes the lock of its own article. */
    IMPORT,
    /** A job with a period takes the lock. */
    JOB,
    /** The caller has no transaction, and is skipped if the lock of its price is taken. */
    REPRICE,
    /** An EJB makes the same call. */
    REPRICE_IN_EJB,
    /** An EJB reads the price, and then makes that call. */
    REPRICE_AFTER_READ,
    /** The caller has no transaction, and is rejected if the lock of its shelf is taken. */
    RECOUNT,
    /** An EJB makes the same call. */
    RECOUNT_IN_EJB,
    /** An EJB reads the shelf, and then makes that call. */
    RECOUNT_AFTER_READ;

    /** The three operations of {@link Locks} that protect rows of the stock. Each has its own rows. */
    public enum Lock {
        ARTICLE,
        PRICE,
        SHELF
    }

    public Lock lock() {
        return switch (this) {
            case REPRICE, REPRICE_IN_EJB, REPRICE_AFTER_READ -> Lock.PRICE;
            case RECOUNT, RECOUNT_IN_EJB, RECOUNT_AFTER_READ -> Lock.SHELF;
            default -> Lock.ARTICLE;
        };
    }

    /** Returns whether a request may be sent twice. A lock alone runs a duplicate again. */
    public boolean isDeduplicated() {
        return switch (this) {
            case RECEIVE, RECEIVE_IN_EJB, TRANSFER, ORDER, IMPORT, JOB -> true;
            default -> false;
        };
    }
}
