// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.dialect;

import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import jakarta.transaction.Status;

import io.idempotent.Idempotent;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.portable.LockWait;
import io.idempotent.internal.store.sql.portable.PortableDialect;
import io.idempotent.internal.store.sql.portable.TableLookup;
import io.idempotent.internal.store.sql.portable.Vendor;
import io.idempotent.internal.store.sql.portable.Vendor.Code;
import io.idempotent.internal.store.sql.portable.Vendor.Syntax;
import io.idempotent.internal.store.sql.portable.Vendors;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.TextEncoding;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testkit.CheckDatabase;
import io.idempotent.testkit.internal.CheckCommand;
import org.hsqldb.Database;
import org.hsqldb.server.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The command with which users check their own database. */
class CheckDatabaseTest {
    private static final String SHORT_RACE = "--seconds=1";

    private final List<String> lines = new ArrayList<>();

    private int check(Function<String, Dialect> dialects, String... words) {
        return CheckCommand.run(List.of(words), Map.of(), lines::add, dialects);
    }

    private static void execute(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Lists the library's tables in all schemas on H2, and in the current schema on other databases. */
    private static List<String> tables(String url) throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet tables = connection
                        .getMetaData()
                        .getTables(
                                connection.getCatalog(),
                                url.startsWith("jdbc:h2:") ? null : connection.getSchema(),
                                "%",
                                new String[] {"TABLE"})) {
            while (tables.next()) {
                names.add(tables.getString("TABLE_NAME").toLowerCase(Locale.ROOT));
            }
        }
        return names.stream().filter(name -> name.startsWith("idempotency")).toList();
    }

    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({"POSTGRESQL", "MARIADB"})
    void supportedDatabase_passes_andIsLeftEmpty(TestDatabase database) throws SQLException {
        String url = database.newUrl();

        try (LogBook log = LogBook.open()) {
            assertThat(check(Dialects::of, url, SHORT_RACE))
                    .as(String.join("\n", lines))
                    .isZero();
            assertThat(log.warnings()).noneMatch(warning -> warning.contains("IDEMPOTENT-650"));
        }

        assertThat(lines).endsWith("17 passed, 0 failed");
        assertThat(tables(url)).isEmpty();
    }

    @Tag("slow")
    @Test
    void tablePrefix_isChecked_besideTablesThatStayAsTheyAre() throws SQLException {
        String url = TestDatabase.POSTGRESQL.newUrl();
        execute(url, "CREATE TABLE idempotency_reservation (id INT)", "CREATE TABLE abidempotency_lease (id INT)");

        check(Dialects::of, url, SHORT_RACE, "--table-prefix=A_");

        assertThat(lines)
                .endsWith("17 passed, 0 failed")
                .anyMatch(line -> line.contains("dropped a_idempotency_lease"));
        assertThat(tables(url)).containsExactly("idempotency_reservation");
    }

    @Test
    void invalidTablePrefix_stopsBeforeConnecting() {
        assertThat(check(Dialects::of, "jdbc:none:", "--table-prefix=a;b")).isEqualTo(2);

        assertThat(lines).singleElement().asString().contains("--table-prefix must begin with a letter");
    }

    @Tag("slow")
    @Test
    void postgresInSimpleQueryMode_passes() {
        check(Dialects::of, TestDatabase.POSTGRESQL.newUrl() + "&preferQueryMode=simple", SHORT_RACE);

        assertThat(lines).endsWith("17 passed, 0 failed").noneMatch(line -> line.startsWith("WARN"));
    }

    @Tag("slow")
    @Test
    void brokenBatchesAndHiddenAborts_areCaught() throws SQLException {
        Dialect real = Dialects.of("PostgreSQL");
        Dialect limited = (Dialect) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Dialect.class}, (self, method, arguments) -> {
                    if (List.of("claimAll", "watchForAbort").contains(method.getName())) {
                        throw new SQLException("This driver has no arrays");
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });

        assertThat(failuresWith(TestDatabase.POSTGRESQL.newUrl(), limited))
                .satisfiesExactly(
                        line -> assertThat(line).contains("statements"),
                        line -> assertThat(line).contains("batches"),
                        line -> assertThat(line).contains("aborts", "did not notice"));
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource(names = {"DERBY", "HSQLDB", "H2_ORACLE"})
    void portableDatabase_passes_andIsLeftEmpty(TestDatabase database) throws SQLException {
        supportedDatabase_passes_andIsLeftEmpty(database);
    }

    private static Dialect with(Vendor real, Syntax syntax, List<Code> errors, boolean isTested) {
        return new PortableDialect(new Vendor(
                real.folder(),
                real.oldest(),
                isTested,
                syntax,
                errors,
                real.lockWait(),
                real.encoding(),
                real.notUnicode(),
                real.stringType(),
                real.driver(),
                real.tableLookup(),
                real.unsafeSettings()));
    }

    private List<String> failuresWith(String url, Dialect wrong) throws SQLException {
        assertThat(check(product -> wrong, url, SHORT_RACE))
                .as(String.join("\n", lines))
                .isEqualTo(1);

        assertThat(tables(url)).isEmpty();
        return lines.stream().filter(line -> line.startsWith("FAIL")).toList();
    }

    /** The sessions of H2, which stands in for Oracle, are not in UTC. */
    @Tag("slow")
    @Test
    void vendorWithALocalClock_isCaught() throws SQLException {
        Syntax right = Vendors.ORACLE.syntax();
        Syntax local = new Syntax("LOCALTIMESTAMP", right.oneRow(), right.bigint(), right.outcomeKind());

        assertThat(failuresWith(
                        TestDatabase.H2_ORACLE.newUrl(), with(Vendors.ORACLE, local, Vendors.ORACLE.errors(), false)))
                .singleElement()
                .asString()
                .contains("clock", "local time instead of UTC");
    }

    /** The claim fails at once, because a wait that never ends would take the check two and a half minutes. */
    @Tag("slow")
    @Test
    void failedClaimWaitOnOracle_namesTheDriversProperty() throws SQLException {
        Dialect real = Dialects.of("Oracle");
        Dialect failing = (Dialect) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Dialect.class}, (self, method, arguments) -> {
                    if (method.getName().equals("claim")
                            && lines.get(lines.size() - 1).startsWith("PASS  results")) {
                        throw new SQLException("No more data to read from socket", "08000", 17410);
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });

        assertThat(failuresWith(TestDatabase.H2_ORACLE.newUrl(), failing))
                .singleElement()
                .asString()
                .contains("claim-wait", "oracle.net.disableOob=true");
    }

    @Test
    void vendorWithAWrongCodeForDuplicates_isCaught() throws SQLException {
        List<Code> errors = List.of(Code.numbers(Fault.DUPLICATE, 2627));

        assertThat(failuresWith(
                        TestDatabase.H2_ORACLE.newUrl(), with(Vendors.ORACLE, Vendors.ORACLE.syntax(), errors, false)))
                .singleElement()
                .asString()
                .contains("startup", "fails a statement");
    }

    /** With this mistake in a dialect, the caller's work would be rolled back without an error. */
    @Tag("nightly")
    @Test
    void vendorThatOverlooksTheRollbackOfALockTimeout_isCaught() throws SQLException {
        List<Code> errors = List.of(
                Code.states(Fault.DUPLICATE, "23505"),
                Code.states(Fault.LOCKED, "40XL1"),
                Code.states(Fault.TRANSIENT, "40001"));

        assertThat(failuresWith(TestDatabase.DERBY.newUrl(), with(Vendors.DERBY, Vendors.DERBY.syntax(), errors, true)))
                .anySatisfy(line -> assertThat(line).contains("claim-wait", "was reported as in progress"));
    }

    /** With this faulty dialect, a call that has lost its key can still commit. */
    @Tag("nightly")
    @Test
    void doubleEffect_isCaughtByTheRace() {
        Dialect real = Dialects.of("H2");
        String forAnyOwner = SqlStatement.COMPLETE.template().replace(" AND owner = :owner AND {unfinished}", "");
        Dialect careless = (Dialect) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Dialect.class}, (self, method, arguments) -> {
                    try {
                        return method.getName().startsWith("template") && arguments[0] == SqlStatement.COMPLETE
                                ? forAnyOwner
                                : method.invoke(real, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });

        assertThat(check(product -> careless, TestDatabase.H2.newUrl(), "--seconds=10"))
                .isEqualTo(1);

        assertThat(lines).anySatisfy(line -> assertThat(line).contains("FAIL  race", "had its effect"));
    }

    @Tag("slow")
    @Test
    void portableDialectOnPostgres_isRejectedAtStartup_becauseADuplicateAbortsTheTransaction() throws SQLException {
        Dialect forced = new PortableDialect(new Vendor(
                "postgresql",
                new OldestVersion("PostgreSQL", 12, 0),
                false,
                new Syntax("CLOCK_TIMESTAMP() AT TIME ZONE 'UTC'", "", "BIGINT", "SUBSTRING(r.result FROM 2 FOR 1)"),
                List.of(Code.states(Fault.DUPLICATE, "23505")),
                new LockWait.OfDatabase(),
                TextEncoding.UNICODE,
                Optional.empty(),
                Types.VARCHAR,
                Vendor.Driver.STANDARD,
                new TableLookup.InCurrentSchema(),
                List.of()));

        assertThat(failuresWith(TestDatabase.POSTGRESQL.newUrl() + "&quoteReturningIdentifiers=false", forced))
                .singleElement()
                .asString()
                .contains("startup", "A duplicate key aborts the whole transaction", "Switch off");
    }

    @Test
    void hsqldbWithTableLocks_isRejectedAtStartup_withTheRemedy() {
        assertThat(check(Dialects::of, "jdbc:hsqldb:mem:" + UUID.randomUUID())).isEqualTo(1);

        assertThat(lines)
                .anySatisfy(
                        line -> assertThat(line).contains("FAIL  startup", "SET DATABASE TRANSACTION CONTROL MVCC"));
    }

    /** With MVCC, calls work until one waits for a lock, so the application starts with a warning. */
    @ParameterizedTest
    @CsvSource({"LOCKS, FAIL +startup +HSQLDB as a network server", "MVCC, PASS +startup"})
    @Tag("slow")
    void hsqldbAsANetworkServer_isReportedAsUnsupported(String mode, String startup) {
        Server server = new Server();
        server.setLogWriter(null);
        server.setErrWriter(null);
        server.setAddress("127.0.0.1");
        server.setPort(0);
        server.setDatabaseName(0, "shop");
        server.setDatabasePath(0, "mem:" + UUID.randomUUID() + ";hsqldb.tx=" + mode);
        server.start();
        try {
            assertThat(check(
                            Dialects::of,
                            "jdbc:hsqldb:hsql://127.0.0.1:" + server.getLocalPort() + "/shop",
                            SHORT_RACE))
                    .isOne();

            assertThat(lines)
                    .anySatisfy(line -> assertThat(line).contains("IDEMPOTENT-226", "network server is not supported"))
                    .anySatisfy(line -> assertThat(line).containsPattern(startup))
                    .noneMatch(line -> line.contains("MVCC"));
        } finally {
            server.shutdownWithCatalogs(Database.CLOSEMODE_IMMEDIATELY);
        }
    }

    @Test
    void portableDialectAtAnotherIsolationLevel_isRejectedAtStartup_withTheRemedy() {
        assertThat(check(Dialects::of, TestDatabase.HSQLDB.newUrl() + ";hsqldb.tx_level=serializable"))
                .isEqualTo(1);

        assertThat(lines).anySatisfy(line -> assertThat(line).contains("FAIL  startup", "READ COMMITTED"));
    }

    /** The application's own tables are in the default schema, and stay. */
    @Tag("slow")
    @Test
    void command_runsWithPlainJava_onTheDocumentedClassPath(@TempDir Path directory) throws Exception {
        String url = "jdbc:h2:" + directory.resolve("database");
        String asOwner = url + ";USER=owner;PASSWORD=secret";
        execute(asOwner, "CREATE SCHEMA scratch", "CREATE TABLE idempotency_reservation (id INT)");
        String classPath = String.join(
                File.pathSeparator,
                Jars.jarOf(Idempotent.class).toString(),
                testKit(directory).toString(),
                Jars.jarOf(Status.class).toString(),
                Jars.jarOf(org.h2.Driver.class).toString());
        ProcessBuilder java = new ProcessBuilder(
                Jdk.own().program("java"),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                CheckDatabase.class.getName(),
                url,
                "scratch",
                SHORT_RACE);
        java.environment().putAll(Map.of("JDBC_USER", "owner", "JDBC_PASSWORD", "secret"));

        Process process = java.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output.lines().filter(line -> line.startsWith("PASS"))).hasSize(17);
        assertThat(output).doesNotContain("secret");
        assertThat(tables(asOwner)).containsExactly("idempotency_reservation");
    }

    /** Copies only the classes that the test kit's jar contains, and returns their directory. */
    private static Path testKit(Path directory) throws Exception {
        Path classes = Jars.jarOf(CheckDatabase.class);
        Path kit = directory.resolve("kit");
        Files.createDirectories(kit.resolve("io/idempotent"));
        try (Stream<Path> files = Files.walk(classes.resolve("io/idempotent/testkit"))) {
            for (Path file : files.toList()) {
                Files.copy(file, kit.resolve(classes.relativize(file).toString()));
            }
        }
        return kit;
    }

    @ParameterizedTest
    @ValueSource(strings = {"idempotency_reservation", "idempotency_lease", "idempotency_series", "idempotency_check"})
    void tableThatItDidNotCreate_stopsIt(String table) throws SQLException {
        String url = TestDatabase.H2.newUrl();
        execute(url, "CREATE TABLE " + table + " (id INT)");

        assertThat(check(Dialects::of, url)).isEqualTo(2);

        assertThat(lines).singleElement().asString().contains(table, "Use an empty scratch schema");
        assertThat(tables(url)).containsExactly(table);
    }

    @Tag("slow")
    @Test
    void tableFurtherDownTheSearchPath_stopsIt() throws SQLException {
        String scratch = TestDatabase.POSTGRESQL.newUrl();
        execute(scratch, "CREATE TABLE public.idempotency_reservation (id INT)");

        assertThat(check(Dialects::of, scratch + ",public")).isEqualTo(2);

        assertThat(lines).singleElement().asString().contains("did not create: idempotency_reservation");
        execute(scratch, "SELECT id FROM public.idempotency_reservation");
        assertThat(tables(scratch)).isEmpty();
    }

    @Test
    void missingSchema_stopsIt() throws SQLException {
        String url = TestDatabase.H2.newUrl();

        assertThat(check(Dialects::of, url, "missing")).isEqualTo(2);

        assertThat(tables(url)).isEmpty();
    }

    @Test
    void urlWithoutADriver_isNotPrinted() {
        assertThat(check(Dialects::of, "jdbc:unknown:db;password=secret")).isEqualTo(2);

        assertThat(lines)
                .singleElement()
                .asString()
                .contains("No suitable driver")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--help", "scratch", "jdbc:h2:mem: --seconds=0", "jdbc:h2:mem: --second=1", "jdbc:h2:mem: a b"})
    void wrongCommandLine_getsTheUsage(String line) {
        assertThat(check(Dialects::of, line.split(" "))).isEqualTo(2);

        assertThat(lines).singleElement().asString().startsWith("Usage:");
    }

    /** The check must report a deadlock even if no call fails because of it. */
    @Tag("slow")
    @Test
    void deadlock_failsTheRace() throws SQLException {
        Dialect real = Dialects.of("H2");
        Sql deadlock = Sql.of(Sql.Locks.NONE, "SELECT SIGNAL('40P01', :message)");
        Dialect retrying = (Dialect) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Dialect.class}, (self, method, arguments) -> {
                    if (method.getName().equals("renew")) {
                        assertThatThrownBy(() -> ((Session) arguments[0])
                                .find(deadlock, row -> true, Parameters.of("message", "deadlock")));
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });

        assertThat(failuresWith(TestDatabase.H2.newUrl(), retrying))
                .singleElement()
                .asString()
                .contains("race", "deadlocks");
    }
}
