// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.value.key.CanonicalValue;
import io.idempotent.internal.value.key.DigestEncoder;

/**
 * A row of the table of document numbers that holds a fact about the deployment, under a digest that no series has.
 *
 * @param label describes the row to a reader of the table
 */
record ExtraRow(Parameters digest, String label) {
    /** The kind and the names make the stored digest, so their wording must stay the same. */
    static ExtraRow of(String kind, String label, String... names) {
        List<CanonicalValue> parts = Stream.of(names).map(CanonicalValue::text).toList();
        return new ExtraRow(
                Parameters.of("digest", DigestEncoder.digest(Optional.empty(), Optional.empty(), kind, parts)), label);
    }

    Optional<Long> read(Session session) throws SQLException {
        return session.first(AdminStatement.LAST_NUMBER, found -> found.getLong(1), digest);
    }

    boolean exists(Session session) throws SQLException {
        return read(session).isPresent();
    }

    /** Inserts the row with the number zero, and fails if it exists. */
    void insert(Session session) throws SQLException {
        session.update(
                AdminStatement.SEED_SERIES,
                digest.and("tenant", Row.tenant(Optional.empty())).and("series", Row.text(label, Row.SERIES_LENGTH)));
    }

    void insert(Session session, long number) throws SQLException {
        insert(session);
        set(session, number);
    }

    void set(Session session, long number) throws SQLException {
        session.update(AdminStatement.SET_SERIES, digest.and("count", number));
    }

    void increment(Session session) throws SQLException {
        session.update(AdminStatement.ADVANCE_SERIES, digest.and("count", 1));
    }
}
