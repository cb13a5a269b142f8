// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.time.Duration;
import java.util.List;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.CommitPointTest;
import io.idempotent.internal.store.sql.HammerTest;
import io.idempotent.internal.store.sql.RenewalTest;
import io.idempotent.internal.store.sql.RevocationTest;
import io.idempotent.internal.store.sql.SqlStoreTest;
import io.idempotent.internal.store.sql.StatementConditionsTest;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Transition;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.Soak;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The tests of the store with the portable dialect. */
class PortableStoreTest {

    @Nested
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class InsertingFirst extends SqlStoreTest.SqlStoreContract {
        @Override
        protected IdempotencyStore store() {
            return sql();
        }
    }

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class ReadingFirst extends SqlStoreTest.SqlStoreContract {
        @Override
        protected IdempotencyStore store() {
            return hinted(KeyHint.REPEATED);
        }
    }

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Renewals extends RenewalTest {}

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Conditions extends StatementConditionsTest {
        @Test
        @Disabled("a portable claim waits, see PortableDialectTest")
        @Override
        protected void claim_doesNotWaitForAnotherClaim(boolean hasReleasedRow) {}
    }

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Revocations extends RevocationTest {}

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class CommitPoints extends CommitPointTest {
        @Test
        @Disabled("these databases have no such settings, see LockWaitTest")
        @Override
        protected void theCallersConnection_keepsItsSettings() {}

        /** On Derby a renewal reads uncommitted rows in order not to wait, so the lease ends with the commit point. */
        @Test
        @Override
        protected void undecided_renewalIsConfirmedAllTheSame() throws Exception {
            Hold hold = acquired(anyDigest());
            Hold running = acquired(anyDigest());
            other.runs(() -> {
                server().userTransaction().begin();
                assertThat(store.complete(hold, keep("done"))).isEqualTo(Transition.APPLIED);
            });

            assertThat(store.renew(List.of(renewal(hold), renewal(running))))
                    .containsExactly(
                            database == TestDatabase.DERBY && !database.isExternal("db2")
                                    ? Renewal.Answer.LOST
                                    : Renewal.Answer.CONFIRMED,
                            Renewal.Answer.CONFIRMED);

            other.runs(() -> server().userTransaction().commit());
            assertThat(ask(hold.digest())).isInstanceOf(Acquisition.Succeeded.class);
        }
    }

    @Nested
    @Tag("nightly")
    @OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
    class Hammer extends HammerTest {
        @Test
        @Override
        protected void oneKey_hasOneHolderAtATime() throws Exception {
            if (server().url().startsWith("jdbc:derby:")) {
                // All threads queue on one row, and the machine may be busy.
                server().execute("CALL SYSCS_UTIL.SYSCS_SET_DATABASE_PROPERTY('derby.locks.waitTimeout', '30')");
            }
            hammer(Duration.ofSeconds(Soak.length(5, 60)));
        }
    }
}
