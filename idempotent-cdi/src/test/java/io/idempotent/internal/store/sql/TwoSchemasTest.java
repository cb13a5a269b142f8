// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import io.agroal.api.AgroalDataSource;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.SchemaMode;
import io.idempotent.internal.support.settings.TablePrefix;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Advisory locks are global to a PostgreSQL database, whose schemas can each have the tables. */
@OnDatabases(TestDatabase.POSTGRESQL)
class TwoSchemasTest extends AbstractSqlTest {
    private final Digest digest = anyDigest();

    private Acquisition claim(SqlStore node) {
        return node.claim(reservation(digest), keep("gone"));
    }

    private void anotherTransactionClaims() throws Exception {
        other.runs(() -> {
            server().userTransaction().begin();
            assertThat(claim(store)).isInstanceOf(Acquisition.Acquired.class);
        });
    }

    @Test
    void sameKeyInAnotherSchema_isClaimedAtTheSameTime() throws Exception {
        server().execute("CREATE SCHEMA elsewhere");
        String url = server().url().replaceFirst("currentSchema=\\w+", "currentSchema=elsewhere");
        try (AgroalDataSource pool = JtaServer.pool(url, 10)) {
            SqlStore elsewhere = new SqlStore(fixture.started(pool));
            anotherTransactionClaims();

            server().inTransactionThatRollsBack(
                            () -> assertThat(claim(elsewhere)).isInstanceOf(Acquisition.Acquired.class));
            server().inTransactionThatRollsBack(
                            () -> assertThat(claim(store)).isInstanceOf(Acquisition.InProgress.class));
        }
    }

    @Test
    void claimWithATablePrefix_excludesOnlyItsOwnDuplicate() throws Exception {
        SqlDatabase prefixed = fixture.database(SqlFixture.SHORT_TIMEOUTS);
        prefixed.useTables(TableNames.with(new TablePrefix("shop_")));
        assertThat(SqlFixture.schemaOf(prefixed).apply(SchemaMode.CREATE)).isEmpty();
        other.runs(() -> {
            server().userTransaction().begin();
            assertThat(claim(new SqlStore(prefixed))).isInstanceOf(Acquisition.Acquired.class);
        });

        server().inTransactionThatRollsBack(() -> assertThat(claim(store)).isInstanceOf(Acquisition.Acquired.class));
        server().inTransactionThatRollsBack(
                        () -> assertThat(claim(new SqlStore(prefixed))).isInstanceOf(Acquisition.InProgress.class));
    }
}
