// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests of this package, on the databases of the portable dialect. */
class PortableAdminTest {
    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Purges extends PurgeTest {
        @Test
        @Disabled("the portable purge commits each row by itself")
        @Override
        void eachBatch_commitsForItself() {}
    }

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Numbers extends DocumentNumbersTest {
        @Test
        @Disabled("the same test runs with fewer numbers")
        @Override
        void twoNodes_underLongLoad_neverGiveANumberTwice() {}
    }

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Records extends SqlRecordsTest {}

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Notes extends VerdictNotesTest {}
}
