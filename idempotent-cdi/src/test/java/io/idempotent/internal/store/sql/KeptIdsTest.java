// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import io.idempotent.internal.store.sql.schema.FeatureProbes;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** A claim on InnoDB keeps its caller's generated id, whether or not the server has passed the probe at startup. */
@Tag("slow")
@Tag("mariadb")
class KeptIdsTest extends Samples {
    @ParameterizedTest
    @DatabaseSource({"MARIADB, false", "MARIADB, true"})
    void claimAndDuplicate_keepTheId(TestDatabase product, boolean isProbed) throws Exception {
        try (SqlFixture fixture = SqlFixture.start(product)) {
            SqlDatabase database = fixture.database(SqlFixture.LONG_TIMEOUTS);
            if (isProbed) {
                new FeatureProbes(database).findKeptIds();
            }
            assertThat(database.has(DatabaseFeatures.Feature.INSERTS_KEEP_ID))
                    .isEqualTo(isProbed && !product.isMySql());
            assertThat(fixture.server().number("SELECT COUNT(*) FROM idempotency_reservation"))
                    .isZero();
            SqlStore store = new SqlStore(database);
            Digest key = anyDigest();

            fixture.server().inTransaction(() -> {
                fixture.server().execute("DO LAST_INSERT_ID(5000)");
                assertThat(store.claim(AbstractSqlTest.reservation(key), keep("done")))
                        .isInstanceOf(Acquisition.Acquired.class);
                assertThat(fixture.server().number("SELECT LAST_INSERT_ID()")).isEqualTo(5000);
                assertThat(store.claim(AbstractSqlTest.reservation(key), keep("done")))
                        .isInstanceOf(Acquisition.Succeeded.class);
                assertThat(fixture.server().number("SELECT LAST_INSERT_ID()")).isEqualTo(5000);
            });
        }
    }
}
