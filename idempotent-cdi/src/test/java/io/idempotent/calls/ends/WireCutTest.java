// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.ends;

import java.util.stream.Stream;

import io.idempotent.testing.CommitCuts;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;

/** The connection is cut on the wire, between the driver and the database: the lines of the table are the same. */
@OnDatabases({TestDatabase.POSTGRESQL, TestDatabase.MARIADB})
class WireCutTest extends TransactionEndsContract {

    @Override
    CommitCuts cuts() {
        return CommitCuts.onTheWire(database);
    }

    @Override
    Stream<TransactionCase> cells() {
        return super.cells().filter(cell -> cell.end() == End.CUT_APPLIED || cell.end() == End.CUT_LOST);
    }
}
