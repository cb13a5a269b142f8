// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.tenants;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.StoreUnavailableException;
import io.idempotent.calls.CountedCharges;
import io.idempotent.spi.Monitoring;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RoutedTenants;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static io.idempotent.testing.RoutedTenants.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** In which schema the library's tables are created and used. */
@Tag("slow")
@Tag("mariadb")
class HomeSchemaTest {
    private static final String SETTING = "idempotent.sql.schema-name";

    private final LogBook log = LogBook.open();
    private TestDatabase database;
    private String url;

    @AfterEach
    void stop() {
        log.close();
    }

    private void create(TestDatabase kind, String... schemas) throws SQLException {
        database = kind;
        url = kind.newUrl();
        for (String schema : schemas) {
            execute("CREATE SCHEMA " + schema);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private long records(String schema) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet count =
                        statement.executeQuery("SELECT COUNT(*) FROM " + schema + ".idempotency_reservation")) {
            count.next();
            return count.getLong(1);
        }
    }

    /** Its connections are in the given schema until a tenant switches them. */
    private Application start(String schema, Map<String, String> more, Class<?>... beans) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("idempotent.datasource", "default");
        return Application.start(
                database,
                RoutedTenants.switchingSchemas(JtaServer.pool(url, 10), new AtomicReference<>(schema)),
                settings,
                TenantOffice.beansWith(beans));
    }

    private static String export(Application application, String result) throws Exception {
        return application.bean(TenantOffice.class).export("E-1", () -> result);
    }

    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB", "DERBY", "HSQLDB"})
    void setting_namesTheSchemaOfTablesAndStatements(TestDatabase kind) throws Exception {
        String home = "home" + UUID.randomUUID().toString().replace("-", "");
        create(kind, home);

        for (String mode : List.of("create", "validate")) {
            try (Application application = start(null, Map.of(SETTING, home, "idempotent.schema", mode))) {
                assertThat(export(application, mode)).isEqualTo("create");
                assertThatThrownBy(() -> application.number("SELECT COUNT(*) FROM idempotency_reservation"))
                        .hasCauseInstanceOf(SQLException.class);
            }
        }

        assertThat(records(home)).isOne();
        assertThat(log.warnings()).isEmpty();
    }

    @Test
    void settingWithoutSuchASchema_isReported_andRunsNoCall() throws Exception {
        create(TestDatabase.H2);

        try (Application application = start(null, Map.of(SETTING, "absent"))) {
            assertThat(log.said())
                    .anyMatch(line -> line.contains(SETTING + " is 'absent', but this user sees no such schema"));
            assertThatThrownBy(() -> export(application, "early")).isInstanceOf(StoreUnavailableException.class);

            execute("CREATE SCHEMA absent");

            Eventually.holds(
                    Duration.ofSeconds(60),
                    () -> application.bean(Monitoring.class).stores().containsValue(Monitoring.State.UP));
            assertThat(export(application, "late")).isEqualTo("late");
        }
        assertThatThrownBy(() -> start(null, Map.of(SETTING, "a\"; DROP TABLE b")))
                .hasStackTraceContaining("IDEMPOTENT-201 setting " + SETTING);
    }

    @Test
    void settingThatHidesRecords_isReported() throws Exception {
        create(TestDatabase.H2, "other");
        start(null, Map.of()).close();

        start(null, Map.of(SETTING, "other")).close();
        start(null, Map.of(SETTING, "public")).close();

        assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-252", "other");
    }

    @Test
    void onlySchemaWithTables_isUsed_whereverAConnectionWasLeftAtStartup() throws Exception {
        create(TestDatabase.POSTGRESQL, "\"Home-1\"", "north");
        try (Application application = start("Home-1", Map.of(), RoutedTenants.Resolver.class)) {
            as("north", () -> export(application, "first"));
        }
        assertThat(log.warnings()).isEmpty();

        try (Application application = start("north", Map.of(), RoutedTenants.Resolver.class)) {
            assertThat(as("north", () -> export(application, "second"))).isEqualTo("first");
        }

        assertThat(records("\"Home-1\"")).isOne();
        assertThatThrownBy(() -> records("north")).isInstanceOf(SQLException.class);
        assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-251", "Home-1");
    }

    @Test
    void severalSchemasWithTables_keepTheirRecords_andWarnUntilTheSettingDecides() throws Exception {
        create(TestDatabase.POSTGRESQL, "north", "south");
        for (String schema : List.of("north", "south")) {
            try (Application separate = start(schema, Map.of())) {
                assertThat(export(separate, schema)).isEqualTo(schema);
            }
        }
        assertThat(log.warnings())
                .singleElement()
                .asString()
                .contains("IDEMPOTENT-250", "(north, south)", "TenantResolver", "TenantDatabases", SETTING);

        try (Application switching = start("north", Map.of("idempotent.suppress-checks", "*:250"))) {
            assertThat(List.of("north", "south"))
                    .map(schema -> as(schema, () -> export(switching, "again")))
                    .containsExactly("north", "south");
        }
        try (Application decided = start("north", Map.of(SETTING, "south"))) {
            assertThat(export(decided, "again")).isEqualTo("south");
        }

        assertThat(log.warnings()).hasSize(1);
    }

    @Test
    void severalSchemasWithTables_keepTheirRecords_withTenantDatabases() throws Exception {
        create(TestDatabase.H2, "north", "south");
        List<String> schemas = List.of("NORTH", "SOUTH");
        for (String schema : schemas) {
            try (Application before = start("PUBLIC", Map.of(SETTING, schema), RoutedTenants.Resolver.class)) {
                as(schema, () -> export(before, schema));
            }
        }
        new RoutedTenants().listed().addAll(schemas);

        try (Application routed = start("PUBLIC", Map.of(), RoutedTenants.Databases.class)) {
            assertThat(schemas)
                    .map(schema -> as(schema, () -> export(routed, "again")))
                    .isEqualTo(schemas);
        }
        assertThat(log.warnings()).isEmpty();
    }

    @Test
    void schemaOfTheFirstDatabase_isNotNamedInASecondOne() {
        RoutedTenants tenants = new RoutedTenants();
        String north = TestDatabase.POSTGRESQL.newUrl();
        Map<String, String> settings = Map.of("idempotent.datasource", "default");
        Application.start(TestDatabase.POSTGRESQL, JtaServer.pool(north, 10), settings, TenantOffice.beansWith())
                .close();
        tenants.withoutTenant(JtaServer.pool(TestDatabase.POSTGRESQL.newUrl(), 10))
                .add("north", JtaServer.pool(north, 10));

        try (Application application =
                Application.start(TestDatabase.POSTGRESQL, tenants.dataSource(), settings, TenantOffice.beansWith())) {
            assertThat(as("north", () -> export(application, "first"))).isEqualTo("first");
            assertThat(as("north", () -> application.number("SELECT COUNT(*) FROM idempotency_reservation")))
                    .isOne();
        }
        assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-253");
    }

    /** A group would write its rows into the schema of its leader's tenant. */
    @Test
    void severalSchemasWithTables_stopGroups_untilTheSettingDecides() throws Exception {
        List<String> tenants = List.of("north", "south");
        create(TestDatabase.POSTGRESQL, "north", "south");
        tenants.forEach(schema -> start(schema, Map.of()).close());
        Class<?>[] beans = {CountedCharges.class, CountedCharges.Provider.class, RoutedTenants.Resolver.class};
        String groups = "idempotent.sql.group-reservations";

        try (Application switching =
                start("north", Map.of(groups, "true", "idempotent.suppress-checks", "*:250,*:380"), beans)) {
            for (int round = 0; round < 3; round++) {
                CountedCharges.assertEachRunsOnce(TenantOffice.chargesOf(tenants, switching));
            }
            assertThat(CountedCharges.groups(log)).isZero();
        }
        try (Application decided = start(
                "north", Map.of(groups, "true", SETTING, "south", "idempotent.suppress-checks", "*:380"), beans)) {
            CountedCharges.assertEachRunsOnceInGroups(TenantOffice.chargesOf(tenants, decided));
        }
    }
}
