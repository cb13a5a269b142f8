// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.ends;

import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The table of ends. PostgreSQL, which has deferred constraints, is the everyday run. */
class TransactionEndsTest {

    @Nested
    @OnDatabases(TestDatabase.POSTGRESQL)
    class Everyday extends TransactionEndsContract {}

    @Nested
    @Tag("slow")
    @OnDatabases({TestDatabase.H2, TestDatabase.MARIADB})
    class OnTheOthers extends TransactionEndsContract {}
}
