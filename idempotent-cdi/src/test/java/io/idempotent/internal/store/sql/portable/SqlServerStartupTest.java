// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

import io.agroal.api.AgroalDataSource;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.HomeSchema;
import io.idempotent.internal.store.sql.schema.SqlBackend;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SchemaMode;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts the library on SQL Server as a user who has only the documented privileges, and whose default schema is not
 * the one with the tables. Unless {@code -Djdbc.url} names a real server, HSQLDB imitates the catalog views, and its
 * schema {@code PUBLIC} stands for {@code dbo}.
 */
@OnDatabases(TestDatabase.HSQLDB)
class SqlServerStartupTest {
    private static final String PASSWORD = "Scratch_4711";

    /** Each index also gets an included column, which is not part of its key. */
    private static final String CATALOG = """
            CREATE SCHEMA sys AUTHORIZATION DBA;
            CREATE TABLE sys.index_columns AS (
              SELECT table_schem || '.' || table_name AS object_id, index_name AS index_id, column_name AS column_id,
                ordinal_position AS key_ordinal, non_unique
              FROM information_schema.system_indexinfo WHERE table_schem = 'PUBLIC') WITH DATA;
            INSERT INTO sys.index_columns SELECT DISTINCT object_id, index_id, 'OWNER', 0, non_unique FROM sys.index_columns;
            CREATE VIEW sys.indexes AS SELECT DISTINCT object_id, index_id, index_id AS name, 0 AS is_disabled,
              CASE WHEN non_unique THEN 0 ELSE 1 END AS is_unique FROM sys.index_columns;
            CREATE VIEW sys.columns AS SELECT DISTINCT object_id, column_id, column_id AS name FROM sys.index_columns;
            CREATE VIEW sys.objects AS SELECT DISTINCT object_id, 1 AS schema_id FROM sys.index_columns;
            CREATE VIEW sys.schemas (schema_id, name) AS VALUES (1, 'PUBLIC');
            CREATE FUNCTION app.object_id(name VARCHAR(300)) RETURNS VARCHAR(300)
              RETURN UPPER(CASE WHEN name LIKE '%.%' THEN REPLACE(name, '"', '') ELSE 'PUBLIC.' || name END);
            GRANT EXECUTE ON FUNCTION app.object_id TO PUBLIC""";

    private final String user =
            "IDEM_" + Long.toUnsignedString(UUID.randomUUID().getLeastSignificantBits());
    private final List<Problem> warnings = new ArrayList<>();

    @Parameter
    private TestDatabase product;

    private SqlFixture fixture;

    @BeforeEach
    void createTablesAndUser() {
        fixture = SqlFixture.start(product, 4);
        if (isRealServer()) {
            execute("CREATE SCHEMA app");
            execute("CREATE LOGIN " + user + " WITH PASSWORD = '" + PASSWORD + "'");
            execute("CREATE USER " + user + " WITH DEFAULT_SCHEMA = app");
        } else {
            execute("CREATE SCHEMA app AUTHORIZATION DBA");
            execute("CREATE USER " + user + " PASSWORD '" + PASSWORD + "'");
            execute("ALTER USER " + user + " SET INITIAL SCHEMA app");
        }
        for (String table : TableNames.DEFAULT.tables()) {
            execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + table + " TO " + user);
        }
    }

    @AfterEach
    void dropUser() {
        try (SqlFixture closing = fixture) {
            closing.server().execute((isRealServer() ? "DROP LOGIN " : "DROP USER ") + user);
        }
    }

    @Test
    void documentedPrivileges_areEnough_whetherOrNotTheTableNamesAreQualified() throws SQLException {
        try (AgroalDataSource pool = connectAsUser()) {
            SqlDatabase database = database(pool);
            assertThat(problems(database, SchemaMode.VALIDATE)).isEmpty();
            try (Connection connection = pool.getConnection()) {
                assertThat(connection.getSchema()).isEqualToIgnoringCase("app");
                assertThat(database.dialect().schemaOf(connection, "idempotency_lease"))
                        .contains(isRealServer() ? "dbo" : "PUBLIC");
                assertThat(database.dialect().schemaOf(connection, "missing")).isEmpty();
            }

            new HomeSchema(database.dialect(), Optional.empty(), false, warnings::add).applyTo(database);

            assertThat(database.tableNames().schema()).isPresent();
            assertThat(problems(database, SchemaMode.CREATE)).isEmpty();
            assertThat(warned()).isEmpty();
        }
    }

    @Test
    void missingKeys_areReported() throws SQLException {
        execute("ALTER TABLE idempotency_reservation DROP CONSTRAINT uk_idem");
        execute("CREATE UNIQUE INDEX too_wide ON idempotency_reservation (digest, id)");
        execute("CREATE INDEX not_unique ON idempotency_reservation (digest)");
        execute("ALTER TABLE idempotency_lease DROP CONSTRAINT pk_idem_lease");
        try (AgroalDataSource pool = connectAsUser()) {
            assertThat(problems(database(pool), SchemaMode.VALIDATE))
                    .singleElement()
                    .asString()
                    .contains("digest has no unique constraint");

            problems(database(pool), SchemaMode.NONE);

            assertThat(warned()).containsExactly(Message.NO_PRIMARY_KEY);
        }
    }

    private boolean isRealServer() {
        return product.isExternal("sqlserver");
    }

    private void execute(String sql) {
        fixture.server().execute(sql);
    }

    private List<String> problems(SqlDatabase database, SchemaMode mode) {
        return SqlBackend.problems(database, mode, 1024, warnings::add);
    }

    private List<Message> warned() {
        return warnings.stream()
                .map(Problem::message)
                .filter(message -> message != Message.UNTESTED_DIALECT)
                .toList();
    }

    private AgroalDataSource connectAsUser() {
        if (!isRealServer()) {
            imitateCatalog();
        }
        String url = fixture.server().url().replaceAll(";(user|password)=[^;]*", "");
        return JtaServer.pool(url + ";user=" + user + ";password=" + PASSWORD, 4);
    }

    /** Copies the present indexes into the catalog views. Synonyms imitate how SQL Server falls back to {@code dbo}. */
    private void imitateCatalog() {
        List.of(CATALOG.split(";")).forEach(this::execute);
        for (String view : List.of("index_columns", "indexes", "columns", "objects", "schemas")) {
            execute("GRANT SELECT ON sys." + view + " TO PUBLIC");
        }
        for (String table : TableNames.DEFAULT.tables()) {
            execute("CREATE SYNONYM app." + table + " FOR public." + table);
        }
    }

    private SqlDatabase database(DataSource pool) throws SQLException {
        JtaServer server = fixture.server();
        return SqlDatabase.open(
                withoutIndexInfo(DataSource.class, pool),
                server.newTransaction(),
                server.registry(),
                SqlFixture.LONG_TIMEOUTS,
                name -> isRealServer() ? Dialects.of(name) : hsqldbWithTheLookupOfSqlServer());
    }

    private static Dialect hsqldbWithTheLookupOfSqlServer() {
        Vendor hsqldb = Vendors.HSQLDB;
        return new PortableDialect(new Vendor(
                hsqldb.folder(),
                hsqldb.oldest(),
                false,
                hsqldb.syntax(),
                hsqldb.errors(),
                hsqldb.lockWait(),
                hsqldb.encoding(),
                hsqldb.notUnicode(),
                hsqldb.stringType(),
                Vendor.Driver.STANDARD,
                Vendors.SQL_SERVER.tableLookup(),
                hsqldb.unsafeSettings()));
    }

    /** Makes {@code getIndexInfo} fail, as it does for such a user in versions 13.1 to 13.3 of the driver. */
    private static <T> T withoutIndexInfo(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                SqlServerStartupTest.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "getIndexInfo" -> throw new SQLException("VIEW DATABASE STATE permission denied");
                            case "getConnection" ->
                                withoutIndexInfo(Connection.class, (Connection) method.invoke(real, arguments));
                            case "getMetaData" ->
                                withoutIndexInfo(
                                        DatabaseMetaData.class, (DatabaseMetaData) method.invoke(real, arguments));
                            default -> method.invoke(real, arguments);
                        };
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }
}
