// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.SQLException;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.Session.SqlFunction;
import io.idempotent.internal.store.sql.VerdictNote;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;

/**
 * Applies a decision of an operator or the reconciler to a row, and adds it to the row's note. The note is read after the
 * update has locked the row, so that neither of two concurrent decisions loses the other's line.
 *
 * @param update changes the row if it is still as the decision's author has seen it
 * @param values the parameters of that update, with the row's id
 * @param line describes the decision in the note
 */
record DecisionWriter(Sql update, Parameters values, String line) implements SqlFunction<Session, Boolean> {

    /** Returns whether the row was changed. */
    @Override
    public Boolean apply(Session session) throws SQLException {
        if (session.update(update, values) != 1) {
            return false;
        }
        VerdictNote before =
                session.first(AdminStatement.NOTE, VerdictNote::read, values).orElseThrow();
        session.update(AdminStatement.WRITE_NOTE, values.and(before.with(line).parameter()));
        return true;
    }
}
