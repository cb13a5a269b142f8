// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.io.IOException;
import java.util.Optional;

import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Page;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the manual's scripts that let {@code DocumentNumbers} continue an application's existing series. */
@Tag("slow")
@Tag("mariadb")
class ContinuedSeriesTest {
    private static final String MANUALS_QUERY =
            "SELECT 'delivery-note' AS series, NULL AS tenant, MAX(note_number) AS last_number FROM delivery_note";

    @ParameterizedTest
    @DatabaseSource({"POSTGRESQL, postgresql", "MARIADB, mysql"})
    void series_continuesAfterTheIssuedNumbers_andIsNeverLowered(TestDatabase database, String name)
            throws IOException {
        String script = readScript(name);
        try (SqlFixture fixture = SqlFixture.start(database, 10)) {
            fixture.server().execute("CREATE TABLE delivery_note (note_number INT)");
            fixture.server().execute("INSERT INTO delivery_note VALUES (7), (20061)");

            fixture.server().execute(script);
            assertThat(next(fixture, Optional.empty(), "delivery-note")).isEqualTo(20062);
            assertThat(next(fixture, Optional.empty(), "invoice")).isOne();

            fixture.server().execute(script);
            assertThat(next(fixture, Optional.empty(), "delivery-note")).isEqualTo(20063);

            fixture.server().execute("INSERT INTO delivery_note VALUES (30000)");
            fixture.server().execute(script);
            assertThat(next(fixture, Optional.empty(), "delivery-note")).isEqualTo(30001);
        }
    }

    @ParameterizedTest
    @DatabaseSource({"POSTGRESQL, postgresql", "MARIADB, mysql"})
    void emptyTable_letsTheSeriesBeginAtOne(TestDatabase database, String name) throws IOException {
        try (SqlFixture fixture = SqlFixture.start(database, 10)) {
            fixture.server().execute("CREATE TABLE delivery_note (note_number INT)");

            fixture.server().execute(readScript(name));

            assertThat(next(fixture, Optional.empty(), "delivery-note")).isOne();
        }
    }

    /** On MariaDB and MySQL, the old table has another character set than the library's digest. */
    @ParameterizedTest
    @DatabaseSource({"POSTGRESQL, postgresql, ''", "MARIADB, mysql, CHARSET latin1"})
    void eachTenantAndSeries_continuesAfterItsOwnNumbers(TestDatabase database, String name, String options)
            throws IOException {
        String script = readScript(name)
                .replace(
                        MANUALS_QUERY,
                        "SELECT kind AS series, shop AS tenant, MAX(n) AS last_number FROM bill GROUP BY kind, shop");
        try (SqlFixture fixture = SqlFixture.start(database, 10)) {
            fixture.server().execute("CREATE TABLE bill (kind VARCHAR(20), shop VARCHAR(20), n BIGINT) " + options);
            fixture.server()
                    .execute(
                            "INSERT INTO bill VALUES ('reçu', 'köln', 5), ('reçu', 'rome', 50), ('bill', 'rome', 500)");

            fixture.server().execute(script);

            assertThat(next(fixture, Optional.of("köln"), "reçu")).isEqualTo(6);
            assertThat(next(fixture, Optional.of("rome"), "reçu")).isEqualTo(51);
            assertThat(next(fixture, Optional.of("rome"), "bill")).isEqualTo(501);
            assertThat(next(fixture, Optional.empty(), "bill")).isOne();
        }
    }

    private static String readScript(String name) throws IOException {
        return Page.source("docs/examples/cookbook/src/main/sql/continue-series-" + name + ".sql");
    }

    private static long next(SqlFixture fixture, Optional<String> tenant, String series) {
        return new SqlDocumentNumbers(fixture.database(SqlFixture.LONG_TIMEOUTS), () -> tenant, 1).next(series);
    }
}
