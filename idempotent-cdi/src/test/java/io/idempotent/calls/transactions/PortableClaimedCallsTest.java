// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Methods that claim their keys in their own transactions, with the portable dialect. */
class PortableClaimedCallsTest {
    private static final String LOCKING_READS = "Derby cannot read past an open claim, see PortableCallsTest";

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class WithRowVersions extends ClaimedCallsTest {}

    @Nested
    @Tag("nightly")
    @OnDatabases(TestDatabase.DERBY)
    class WithLockingReads extends ClaimedCallsTest {
        @Test
        @Disabled(LOCKING_READS)
        @Override
        void recordCommitsWithTheMethod_andDuplicatesGetItsResult() {}

        @Test
        @Disabled(LOCKING_READS)
        @Override
        void duplicateOfARunningCall_isInProgress() {}

        @Test
        @Disabled(LOCKING_READS)
        @Override
        void operationOfAProgram_claimsToo() {}
    }
}
