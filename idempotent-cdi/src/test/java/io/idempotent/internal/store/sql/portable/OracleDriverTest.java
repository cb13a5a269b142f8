// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Migration;
import io.idempotent.internal.store.sql.Samples;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.Statements;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.HomeSchema;
import io.idempotent.internal.store.sql.schema.SqlBackend;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SchemaMode;
import io.idempotent.spi.Acquisition;
import io.idempotent.testing.TestDatabase;
import oracle.jdbc.driver.OracleSql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

import static org.assertj.core.api.Assertions.assertThat;

/** These tests need no Oracle server. They use the parsers of Oracle's driver, and H2 as a stand-in. */
@Tag("slow")
class OracleDriverTest extends Samples {
    private final Dialect oracle = Dialects.of("Oracle");
    private final Statements statements = new Statements(oracle, SqlFixture.LONG_TIMEOUTS, Set.of(Migration.values()))
            .naming(TableNames.DEFAULT.in("SHOP", "\""));

    private static Object call(Object target, String name, Object... arguments) throws Exception {
        Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        return ReflectionSupport.invokeMethod(target.getClass().getDeclaredMethod(name, types), target, arguments);
    }

    @Test
    void driver_findsTheKindAndTheParametersOfEachStatement() throws Exception {
        for (Sql statement : oracle.statements()) {
            NamedSql sql = statements.inCallersTransaction(statement);
            OracleSql parser = new OracleSql(null);
            call(parser, "initialize", sql.text());

            assertThat(call(parser, "getParameterCount"))
                    .as(sql.text())
                    .isEqualTo(sql.names().size());
            assertThat(sql.text()).startsWith(call(parser, "getSqlKind").toString());
        }
    }

    /** Because of this fault of the driver, the stand-in for Oracle rejects requests for generated keys. */
    @Test
    void driver_takesTheSchemaForTheTable_ifAskedForGeneratedKeys() throws Exception {
        Object request = ReflectionSupport.newInstance(
                Class.forName("oracle.jdbc.driver.AutoKeyInfo"),
                statements.inCallersTransaction(SqlStatement.RESERVE).text(),
                new String[] {"ID"});
        call(request, "parseSql");

        assertThat(call(request, "getTableName")).isEqualTo("\"SHOP\"");
    }

    @Test
    void tablesBehindSynonyms_passTheChecks_andTakeReservationsUnderTheirOwnersName() throws Exception {
        try (SqlFixture fixture = SqlFixture.start(TestDatabase.H2_ORACLE)) {
            fixture.server().execute("CREATE SCHEMA shop");
            SqlDatabase owner = fixture.database(SqlFixture.LONG_TIMEOUTS);
            owner.useTables(TableNames.DEFAULT.in("SHOP", "\""));
            assertThat(SqlFixture.schemaOf(owner).apply(SchemaMode.CREATE)).isEmpty();
            for (String table : TableNames.DEFAULT.tables()) {
                fixture.server().execute("DROP TABLE " + table);
                fixture.server().execute("CREATE SYNONYM " + table + " FOR shop." + table);
            }
            SqlDatabase user = fixture.database(SqlFixture.LONG_TIMEOUTS);
            List<Problem> warnings = new ArrayList<>();

            assertThat(SqlFixture.schemaOf(user).apply(SchemaMode.VALIDATE)).isEmpty();
            new HomeSchema(oracle, Optional.empty(), false, warnings::add).applyTo(user);

            assertThat(user.tableNames().schema()).contains("SHOP");
            assertThat(SqlBackend.problems(user, SchemaMode.VALIDATE, 1024, warnings::add))
                    .isEmpty();
            assertThat(warnings).map(Problem::id).containsExactly("270");
            assertThat(new SqlStore(user).acquire(AbstractSqlTest.reservation(anyDigest())))
                    .isInstanceOf(Acquisition.Acquired.class);
        }
    }
}
