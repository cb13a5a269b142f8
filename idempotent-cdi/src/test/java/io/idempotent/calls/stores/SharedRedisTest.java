// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.math.BigDecimal;

import io.idempotent.calls.BookingService;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** One program, deployed with several databases and one Redis: as for two customers, or for production and staging. */
@Tag("slow")
class SharedRedisTest {
    private static final String IDENTITY = "SELECT series FROM idempotency_series WHERE series LIKE '(id of%'";

    private static Application start(TestDatabase database, String url, RedisProcess redis) {
        return Application.startNode(
                database, JtaServer.pool(url, 10), redis, BookingService.class, Ledger.class, Steps.class);
    }

    private static void assertBookedByEach(Application first, Application second) throws Exception {
        String order = "invoice 1";
        first.bean(BookingService.class).book(order, BigDecimal.ONE);
        second.bean(BookingService.class).book(order, BigDecimal.ONE);

        assertThat(first.bean(Ledger.class).rows(order)).isEqualTo(1);
        assertThat(second.bean(Ledger.class).rows(order)).isEqualTo(1);
    }

    @Test
    void twoDatabases_neverReplayForEachOther() throws Exception {
        try (RedisProcess redis = RedisProcess.started();
                Application first = start(TestDatabase.H2, TestDatabase.H2.newUrl(), redis);
                Application second = start(TestDatabase.H2, TestDatabase.H2.newUrl(), redis)) {
            first.execute(Ledger.table(TestDatabase.H2));
            second.execute(Ledger.table(TestDatabase.H2));

            assertBookedByEach(first, second);
        }
    }

    /** The row that tells databases apart is the same in both. */
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB"})
    void databaseAndItsCopy_neverReplayForEachOther(TestDatabase database) throws Exception {
        String copy = database.newUrl();
        try (RedisProcess redis = RedisProcess.started();
                Application production = start(database, database.newUrl(), redis)) {
            production.execute(Ledger.table(database));
            try (Application made = start(database, copy, redis)) {
                made.execute(Ledger.table(database));
                assertThat(made.execute("UPDATE idempotency_series SET series = '" + production.text(IDENTITY)
                                + "' WHERE series LIKE '(id of%'"))
                        .isEqualTo(1);
            }
            try (Application staging = start(database, copy, redis)) {
                assertThat(staging.text(IDENTITY)).isEqualTo(production.text(IDENTITY));
                assertBookedByEach(production, staging);
            }
        }
    }

    @Test
    void nodesOfOneDatabase_shareTheirRecordsInRedis() throws Exception {
        String url = TestDatabase.H2.newUrl();
        try (RedisProcess redis = RedisProcess.started();
                Application first = start(TestDatabase.H2, url, redis);
                Application second = start(TestDatabase.H2, url, redis)) {
            first.execute(Ledger.table(TestDatabase.H2));
            first.bean(BookingService.class).book("invoice 1", BigDecimal.ONE);
            second.bean(BookingService.class).book("invoice 1", BigDecimal.ONE);

            assertThat(redis.keys("*"))
                    .as("under another name the second node would cache a copy")
                    .hasSize(1);
            assertThat(first.bean(Ledger.class).rows("invoice 1")).isEqualTo(1);
        }
    }
}
