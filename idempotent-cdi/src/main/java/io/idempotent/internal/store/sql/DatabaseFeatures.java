// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

import io.idempotent.internal.server.payara.PayaraPool;
import io.idempotent.internal.store.sql.statement.TextEncoding;

/**
 * What startup has found out about a database, its driver and its connection pool.
 *
 * @param encodingOfTables fits strings into the character set of the tables
 * @param encoding the encoding in which strings are written, which may escape more than the tables require
 * @param payaraPool exposes the connection that a transaction already has, so that the library needs no second one
 * @param found the features that the library may rely on
 */
public record DatabaseFeatures(
        TextEncoding encodingOfTables, TextEncoding encoding, Optional<PayaraPool> payaraPool, Set<Feature> found) {
    static final DatabaseFeatures UNKNOWN =
            new DatabaseFeatures(TextEncoding.UNICODE, TextEncoding.UNICODE, Optional.empty(), Set.of());

    /** A feature that only some databases, drivers or pools have. */
    public enum Feature {
        /**
         * The pool reports auto-commit mode only for a connection that is outside the transaction, so such a connection
         * can be rejected. Some pools report that mode even inside a transaction.
         */
        RELIABLE_AUTO_COMMIT_FLAG,
        /** A connection that is obtained during a commit, after JPA's flush, still takes part in the transaction. */
        ENLISTMENT_DURING_COMMIT,
        /** An SQL error aborts its transaction, and the driver reports that ({@link AbortWatch}). */
        REPORTED_ABORTS,
        /**
         * The pool's transactions are XA branches. This is only a hint, which saves other pools the check: each claim
         * that relies on a branch checks its own connection.
         */
        XA_BRANCHES,
        /** The transaction manager can report a failed commit as a success, so {@link LostCommits} checks commits. */
        LOST_COMMITS,
        /** Several schemas have the library's tables, so two threads may reach different tables with one statement. */
        SEVERAL_SCHEMAS,
        /** The database user may read the id of a transaction. */
        TRANSACTION_IDS,
        /** The partial index for expired leases omits the records that a client's key encrypts. */
        NARROW_LEASE_INDEX,
        /** An insert can keep the id that its session has generated last, without further statements. */
        INSERTS_KEEP_ID
    }

    public DatabaseFeatures with(Feature feature) {
        return with(feature, true);
    }

    public DatabaseFeatures with(Feature feature, boolean isPresent) {
        Set<Feature> all = EnumSet.of(feature);
        all.addAll(found);
        all.removeIf(each -> each == feature && !isPresent);
        return new DatabaseFeatures(encodingOfTables, encoding, payaraPool, Set.copyOf(all));
    }

    public DatabaseFeatures withPayaraPool(PayaraPool pool) {
        return new DatabaseFeatures(encodingOfTables, encoding, Optional.of(pool), found);
    }

    public DatabaseFeatures withEncoding(TextEncoding ofTables) {
        return new DatabaseFeatures(ofTables, ofTables, payaraPool, found);
    }

    /** Returns a copy for connections that corrupt non-ASCII characters, although the tables could store them. */
    public DatabaseFeatures escapingNonAscii() {
        return new DatabaseFeatures(encodingOfTables, encodingOfTables.asciiOnly(), payaraPool, found);
    }
}
