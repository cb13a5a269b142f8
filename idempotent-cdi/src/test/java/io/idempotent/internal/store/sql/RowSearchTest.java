// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OptionalMigration;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * PostgreSQL must find a call's row by its key. If the planner believes that a state is rare, the index on the state
 * looks as cheap, but a scan of it reads all calls in progress and all old row versions that a long transaction
 * retains.
 */
@OnDatabases(TestDatabase.POSTGRESQL)
class RowSearchTest extends AbstractSqlTest {
    /** This many rows form one batch of the purge in these tests. */
    private static final int ROWS = 100;

    private static final Pattern PLACE = Pattern.compile(":[a-z_]+");

    @Override
    protected void prepare() {
        OptionalMigration.withoutAny(server().url());
        addRecords(fixture);
    }

    private static void addRecords(SqlFixture tables) {
        tables.server().execute("""
                INSERT INTO idempotency_reservation
                  (digest, tenant_id, operation, key_text, state, owner, fingerprint,
                   attempt, reserved_at, lease_until, expires_at)
                SELECT sha256(i::text::bytea), '-', 'job', '', 'C', decode(md5(i::text), 'hex'), decode(md5(''), 'hex'),
                       1, i, i, i
                FROM generate_series(1, 5000) AS i""");
        tables.server().execute("ANALYZE idempotency_reservation");
    }

    private String plan(String text) throws SQLException {
        return plan(fixture, text);
    }

    /** Returns the generic plan. Only the simple query protocol can explain a statement without parameter values. */
    private static String plan(SqlFixture tables, String text) throws SQLException {
        AtomicInteger number = new AtomicInteger();
        String numbered = PLACE.matcher(text).replaceAll(place -> "\\$" + number.incrementAndGet());
        List<String> lines = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(tables.server().url() + "&preferQueryMode=simple");
                Statement statement = connection.createStatement();
                ResultSet plan = statement.executeQuery("EXPLAIN (GENERIC_PLAN) " + numbered)) {
            while (plan.next()) {
                lines.add(plan.getString(1));
            }
        }
        return String.join("\n", lines);
    }

    @ParameterizedTest
    @EnumSource(
            value = SqlStatement.class,
            names = {
                "COMPLETE",
                "COMPLETE_CLAIM",
                "AMEND",
                "RELEASE",
                "DOUBT",
                "RETRACT",
                "TAKE_OVER",
                "DISCARD",
                "COPY_NOTE",
                "MARK_EXPIRED_IN_DOUBT",
                "LEASES",
                "UNLOCKED"
            })
    @EnumSource(
            value = AdminStatement.class,
            names = {
                "CLAIM_FOR_RECONCILIATION",
                "RECONCILE_AS_SUCCEEDED",
                "RECONCILE_AS_RELEASED",
                "POSTPONE_RECONCILIATION",
                "LOCK_IN_DOUBT",
                "RELEASE_BY_OPERATOR",
                "PURGE",
                "ORPHANED_LEASES"
            })
    void rowThatIsKnown_isFoundByItsKey(Sql step) throws Exception {
        String manyValues = String.join(", ", Collections.nCopies(ROWS, ":id"));
        assertThat(plan(fixture.textOf(step).replace(":ids", manyValues)))
                .containsPattern("using (pk|uk)_idem")
                .doesNotContain("ix_idem");
    }

    @Test
    void renewal_findsRowsByTheirKeys() throws Exception {
        Sql renewal = fixture.dialect().statements().stream()
                .filter(statement -> statement.template().startsWith("WITH live"))
                .findFirst()
                .orElseThrow();

        assertThat(plan(fixture.textOf(renewal)))
                .containsPattern("using (pk|uk)_idem")
                .doesNotContain("ix_idem");
    }

    /** PostgreSQL plans the first five executions for their values, and goes on with that if it looks cheaper. */
    @Test
    void smallBatches_useCachedPlans() throws Exception {
        Reservation duplicate = reservation(anyDigest());
        server().inTransactionThatRollsBack(() -> {
            for (int i = 0; i < 20; i++) {
                store.claimAll(List.of(duplicate, reservation(anyDigest())), keep("done"));
            }
            assertThat(
                            server().number(
                                            "SELECT COUNT(*) FROM pg_prepared_statements WHERE statement LIKE '%UNNEST%' AND generic_plans > 0"))
                    .as("the insert and the read")
                    .isEqualTo(2);
        });
    }

    /** Otherwise each expired-lease scan would read all calls since the start of the oldest open transaction. */
    @Test
    void abandonedAttempts_areFoundByAnIndexWithoutOrdinaryCalls() throws Exception {
        assertThat(plan(fixture.textOf(AdminStatement.EXPIRED_LEASES))).contains("ix_idem_lease_end");
        assertThat(server().number("SELECT pg_relation_size('ix_idem_lease_end')"))
                .as("one page, which is empty")
                .isEqualTo(8192);
    }

    @Test
    void searchByState_wouldTakeTheIndexOnStates() throws Exception {
        String text = fixture.textOf(SqlStatement.COMPLETE).replace(SqlStatement.UNFINISHED, "state = 'P'");
        assertThat(plan(text)).contains("ix_idem");
    }

    @Test
    void onNewTables_backgroundWork_usesAnIndex() throws Exception {
        try (SqlFixture migrated = SqlFixture.start(database, 2)) {
            addRecords(migrated);

            Map<AdminStatement, String> indexes = Map.of(
                    AdminStatement.EXPIRED, "ix_idem_expiry",
                    AdminStatement.EXPIRED_LEASES, "ix_idem_lease_end",
                    AdminStatement.DUE_FOR_RECONCILIATION, "ix_idem_doubt",
                    AdminStatement.OLDEST_IN_DOUBT, "ix_idem_doubt",
                    AdminStatement.OPERATIONS_IN_DOUBT, "ix_idem_doubt");
            for (AdminStatement step : indexes.keySet()) {
                assertThat(plan(migrated, migrated.textOf(step)))
                        .as(step.name())
                        .contains(indexes.get(step))
                        .doesNotContain("Seq Scan on idempotency_reservation");
            }
        }
    }
}
