// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Parameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DialectTest {
    private static final Dialect H2 = Dialects.of("H2");
    private static final Dialect POSTGRES = Dialects.of("PostgreSQL");
    private static final Dialect MARIADB = Dialects.of("MariaDB");

    @Test
    void productName_selectsTheDialect() {
        assertThat(H2.name()).isEqualTo("h2");
        assertThat(POSTGRES.name()).isEqualTo("postgresql");
        assertThat(MARIADB.name()).isEqualTo("mariadb");
        assertThat(Dialects.of("MySQL").name()).isEqualTo("mariadb");
        assertThatThrownBy(() -> Dialects.of("SQLite"))
                .hasMessage(
                        "The database SQLite is not supported; use PostgreSQL, MariaDB, MySQL, H2, Oracle, SQL Server, Db2 LUW, Derby or HSQLDB");
    }

    /** With placeholders, the names and the schema of the tables are decided in one place. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PostgreSQL",
                "MariaDB",
                "MySQL",
                "H2",
                "Oracle",
                "Microsoft SQL Server",
                "DB2/NT64",
                "Apache Derby",
                "HSQL Database Engine"
            })
    void templates_nameTablesByPlaceholder_andAllPlaceholdersHaveValues(String product) {
        Dialect dialect = Dialects.of(product);
        Statements statements = new Statements(dialect, SqlFixture.LONG_TIMEOUTS, Set.of(Migration.values()));

        assertThat(dialect.statements()).isNotEmpty().allSatisfy(statement -> {
            assertThat(dialect.template(statement) + dialect.templateInCallers(statement))
                    .doesNotContain("idempotency_", "?");
            assertThat(statements.own(statement).sql().text()
                            + statements.inCallersTransaction(statement).text())
                    .doesNotContain("{", "<<");
        });
    }

    @Test
    void errors_areClassified() {
        assertThat(H2.fault(error("23505", 23505, "violation: \"PUBLIC.UK_IDEM_INDEX_5 ON PUBLIC.X\"")))
                .isEqualTo(Fault.DUPLICATE);
        assertThat(H2.fault(error("HYT00", 50200, "Timeout"))).isEqualTo(Fault.LOCKED);
        assertThat(H2.fault(error("40001", 40001, "Deadlock"))).isEqualTo(Fault.TRANSIENT);
        assertThat(POSTGRES.fault(error("23505", 0, "... unique constraint \"uk_idem\"")))
                .isEqualTo(Fault.DUPLICATE);
        assertThat(POSTGRES.fault(error("55P03", 0, ""))).isEqualTo(Fault.LOCKED);
        assertThat(POSTGRES.fault(error("40P01", 0, ""))).isEqualTo(Fault.TRANSIENT);
        assertThat(MARIADB.fault(error("23000", 1062, "Duplicate entry '..' for key 'uk_idem'")))
                .isEqualTo(Fault.DUPLICATE);
        assertThat(MARIADB.fault(error("23000", 1062, "Duplicate entry '7' for key 'PRIMARY'")))
                .isEqualTo(Fault.DUPLICATE);
        assertThat(MARIADB.fault(error("23000", 1048, "Column 'tenant_id' cannot be null")))
                .isEqualTo(Fault.OTHER);
        assertThat(MARIADB.fault(error("HY000", 1205, ""))).isEqualTo(Fault.LOCKED);
        assertThat(MARIADB.fault(error("40001", 1205, "by MySQL's driver"))).isEqualTo(Fault.LOCKED);
        assertThat(MARIADB.fault(error("40001", 1213, ""))).isEqualTo(Fault.TRANSIENT);
        assertThat(fault(new IllegalStateException("no database error"))).isEqualTo(Fault.OTHER);
    }

    @Test
    void wrappedError_isClassified() {
        SQLException database = error("40001", 0, "");
        Exception wrapped = new SQLException(
                new UndeclaredThrowableException(new InvocationTargetException(new RuntimeException(database))));
        Exception suppressed = new IllegalStateException();
        suppressed.addSuppressed(wrapped);
        SQLException chained = new SQLException("batch");
        chained.setNextException(database);

        assertThat(fault(wrapped)).isEqualTo(Fault.TRANSIENT);
        assertThat(fault(suppressed)).isEqualTo(Fault.TRANSIENT);
        assertThat(fault(chained)).isEqualTo(Fault.TRANSIENT);
    }

    @Test
    void aCircularChain_ends() {
        Exception first = new Exception();
        Exception second = new Exception(first);
        first.initCause(second);

        assertThat(fault(first)).isEqualTo(Fault.OTHER);
    }

    private static SQLException error(String state, int code, String message) {
        return new SQLException(message, state, code);
    }

    private static Fault fault(Exception failure) {
        return new SqlDatabase(null, null, null, POSTGRES, SqlFixture.LONG_TIMEOUTS, tries -> {}).fault(failure);
    }

    @Test
    void namedParameters_mayRepeat_expandLists_andAreNotFoundInQuotes() {
        NamedSql sql = NamedSql.parse("SELECT :a, ':b' FROM \"x:y?\".t WHERE id IN (:ids) AND a = :a");

        assertThat(sql.names()).containsExactly("a", "ids", "a");
        assertThat(sql.textFor(Parameters.of("ids", List.of(1, 2))))
                .isEqualTo("SELECT ?, ':b' FROM \"x:y?\".t WHERE id IN (?, ?) AND a = ?");
        assertThatThrownBy(() -> Parameters.of("ids", 1).get("a")).hasMessage("No value for the parameter :a");
    }
}
