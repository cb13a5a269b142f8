// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.value.outcome.OutcomeKind;
import io.idempotent.spi.Bytes;

/**
 * A connection's {@code max_allowed_packet}. The server rejects a larger statement, so its call would roll back at every
 * retry. The drivers escape binary values, which can double their size.
 */
record PacketLimit(long allowed) {
    /** The bytes that are set aside for the rest of a statement, and again for an outcome's envelope. */
    private static final int SPARE = 4096;

    /** A smaller outcome is not worth a query, because no usual setting rejects it. */
    private static final int LARGE = 256 * 1024;

    static PacketLimit of(Session session) throws SQLException {
        try (Statement statement = session.connection().createStatement();
                ResultSet setting = statement.executeQuery("SELECT @@SESSION.max_allowed_packet")) {
            setting.next();
            return new PacketLimit(setting.getLong(1));
        }
    }

    /** Returns the outcome, or only how its call has ended if the server might reject it. */
    static Bytes fitted(Session session, Bytes outcome) throws SQLException {
        long needed = 2L * outcome.length() + SPARE;
        if (outcome.length() < LARGE || needed <= of(session).allowed()) {
            return outcome;
        }
        Warnings.log(new Problem(
                Message.RESULT_NOT_STORED,
                "idempotent.datasource",
                "A result is not stored, so a retry of its call gets answer-gone. Raise the database's"
                        + " max_allowed_packet to at least " + needed));
        return (OutcomeKind.isFailure(outcome) ? OutcomeKind.REJECTION : OutcomeKind.GONE).withoutContent();
    }

    /** Returns a warning, unless at most the last few kilobytes below the largest result are too many. */
    Optional<String> warning(int maxResult) {
        return allowed >= 2L * maxResult
                ? Optional.empty()
                : Optional.of("is " + maxResult + " bytes, but the database's max_allowed_packet is " + allowed
                        + ", so a large result or HTTP response is not stored, and its retries get answer-gone; raise"
                        + " max_allowed_packet to " + 2L * (maxResult + SPARE) + " or lower idempotent.max-result to "
                        + Math.max(1, allowed / 2 - SPARE)
                        + " if all your results still fit");
    }
}
