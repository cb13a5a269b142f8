// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Samples;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SchemaMode;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** A team's rules may demand a column of its own in every table, including the library's. */
@Tag("slow")
@Tag("mariadb")
class OwnColumnTest extends Samples {
    private final List<Problem> warnings = new ArrayList<>();

    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB", "DERBY", "HSQLDB"})
    void columnThatIsNullableOrHasADefault_changesNothing(TestDatabase database) throws Exception {
        try (SqlFixture fixture = SqlFixture.start(database, 10)) {
            for (String table : List.of("idempotency_reservation", "idempotency_lease", "idempotency_series")) {
                fixture.server().execute("ALTER TABLE " + table + " ADD shop_note VARCHAR(20)");
                fixture.server().execute("ALTER TABLE " + table + " ADD shop_team VARCHAR(20) DEFAULT 'a' NOT NULL");
            }
            assertThat(start(fixture, SchemaMode.VALIDATE)).isEmpty();
            assertThat(start(fixture, SchemaMode.CREATE)).isEmpty();
            assertThat(warnings).isEmpty();

            SqlStore store = new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
            Hold hold = AbstractSqlTest.hold(store.acquire(AbstractSqlTest.reservation(anyDigest())));
            assertThat(store.renew(List.of(AbstractSqlTest.renewal(hold)))).containsExactly(Renewal.Answer.CONFIRMED);
            store.completeApart(hold, keep("done"));

            assertThat(store.acquire(AbstractSqlTest.reservation(hold.digest())))
                    .isInstanceOf(Acquisition.Succeeded.class);
            assertThat(store.acquire(AbstractSqlTest.reservation(anyDigest())))
                    .isInstanceOf(Acquisition.Acquired.class);
            assertThat(SqlAdmin.of(store).numbers(Optional::empty, 1).next("invoice"))
                    .isOne();
        }
    }

    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB"})
    void mandatoryColumnWithoutADefault_failsStartup(TestDatabase database) {
        try (SqlFixture fixture = SqlFixture.start(database, 10)) {
            fixture.server().execute("ALTER TABLE idempotency_reservation ADD shop_team VARCHAR(20) NOT NULL");

            assertThat(start(fixture, SchemaMode.VALIDATE)).isNotEmpty();
        }
    }

    private List<String> start(SqlFixture fixture, SchemaMode mode) {
        return SqlBackend.problems(fixture.database(SqlFixture.LONG_TIMEOUTS), mode, 1024, warnings::add);
    }
}
