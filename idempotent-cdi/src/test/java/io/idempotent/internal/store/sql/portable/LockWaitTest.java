// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The databases with a per-session lock timeout are not available, so these tests check the statements sent. */
class LockWaitTest {
    private final List<Object> sent = new ArrayList<>();
    private boolean rejectsSql;

    @ParameterizedTest
    @CsvSource({
        "Microsoft SQL Server,  300, SET LOCK_TIMEOUT 300,       SET LOCK_TIMEOUT -1",
        "DB2/LINUXX8664,        300, SET CURRENT LOCK TIMEOUT 1, SET CURRENT LOCK TIMEOUT -1",
        "DB2/LINUXX8664,       2500, SET CURRENT LOCK TIMEOUT 2, SET CURRENT LOCK TIMEOUT -1"
    })
    void lockTimeout_isSetInTheVendorsUnit_andRestored(String product, long millis, String set, String restored)
            throws SQLException {
        Duration wait = Duration.ofMillis(millis);

        Undo undo =
                Dialects.of(product).setTimeouts(waitingForEver(Connection.class), new SqlOptions(wait, wait, 1, wait));
        assertThat(sent).containsExactly(set);
        undo.close();

        assertThat(sent).containsExactly(set, restored);
    }

    @Test
    void connectionWhoseTimeoutCannotBeRestored_isAborted() throws SQLException {
        Undo undo = Dialects.of("DB2/NT64").setTimeouts(waitingForEver(Connection.class), SqlOptions.nesting(1));
        rejectsSql = true;

        assertThatThrownBy(undo::close).hasMessageContaining("rollback");
        assertThat(sent).endsWith("abort");
    }

    @Test
    @SuppressWarnings("try") // The timer is only there to be closed.
    void statementThatCannotBeCancelled_isReportedUnderTheNameOfItsDatasource() throws Exception {
        try (SqlFixture fixture = SqlFixture.start(TestDatabase.HSQLDB, 2);
                LogBook log = LogBook.open()) {
            SqlDatabase database = fixture.database(SqlFixture.SHORT_TIMEOUTS);
            database.knownAs(new DatasourceName("orders", false));

            try (Undo timer = database.read(
                    session -> Vendors.HSQLDB.lockWait().limit(waitingForEver(Statement.class), 0, session::warn))) {
                Eventually.holds(
                        Duration.ofSeconds(60), () -> log.warnings().toString().contains("IDEMPOTENT-389"));
            }

            assertThat(log.warnings())
                    .filteredOn(warning -> warning.contains("IDEMPOTENT-389"))
                    .singleElement()
                    .asString()
                    .contains("datasource 'orders'")
                    .doesNotContain("idempotent.datasource");
        }
    }

    @ParameterizedTest
    @CsvSource({"Microsoft SQL Server, setNString", "Oracle, setString"})
    void string_isSentAsUnicode(String product, String setter) throws SQLException {
        Dialects.of(product).bind(waitingForEver(PreparedStatement.class), 1, "key", "k");

        assertThat(sent).containsExactly(setter);
    }

    private <T> T waitingForEver(Class<T> type) {
        InvocationHandler all = (self, method, arguments) -> switch (method.getName()) {
            case "createStatement" -> waitingForEver(Statement.class);
            case "executeQuery" -> waitingForEver(ResultSet.class);
            case "next" -> true;
            case "getString" -> "-1";
            case "execute" -> {
                if (rejectsSql) {
                    throw new SQLException("Application must execute a rollback", "51021", -4497);
                }
                yield sent.add(arguments[0]);
            }
            case "abort", "setString", "setNString" -> sent.add(method.getName());
            case "cancel" -> throw new SQLException("The connection is broken", "08006");
            case "close" -> null;
            default -> throw new UnsupportedOperationException(method.getName());
        };
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, all));
    }
}
