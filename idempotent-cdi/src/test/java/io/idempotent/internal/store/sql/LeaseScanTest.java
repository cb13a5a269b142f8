// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;

import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** A new table on InnoDB has no index for expired leases. Their scan must still not read the finished records. */
@Tag("slow")
@Tag("mariadb")
class LeaseScanTest {
    @ParameterizedTest
    @DatabaseSource("MARIADB")
    void scan_usesTheIndexOfThePurge(TestDatabase product) throws Exception {
        try (SqlFixture fixture = SqlFixture.start(product);
                Connection connection =
                        DriverManager.getConnection(fixture.server().url());
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    INSERT INTO idempotency_reservation
                      (digest, tenant_id, operation, key_text, state, owner, fingerprint, attempt, reserved_at, lease_until, expires_at)
                    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 900)
                    SELECT UNHEX(SHA2(n, 256)), '-', 'order', '', IF(n < 5, 'P', 'S'), '', '', 1, n, n, n FROM numbers""");
            statement.execute("ANALYZE TABLE idempotency_reservation");

            String scan = fixture.textOf(AdminStatement.EXPIRED_LEASES).replaceAll(":(after_time|after_id|limit)", "1");
            try (ResultSet plan = statement.executeQuery("EXPLAIN FORMAT=TRADITIONAL " + scan)) {
                plan.next();
                assertThat(plan.getString("key")).isEqualTo("ix_idem_expiry");
                assertThat(plan.getLong("rows")).isLessThan(10);
            }
        }
    }
}
