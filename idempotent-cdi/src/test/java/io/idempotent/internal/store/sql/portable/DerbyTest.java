// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.StatementDialect;
import io.idempotent.internal.store.sql.schema.StatementCheck;
import io.idempotent.spi.Acquisition;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/** Derby reports a lock timeout, without waiting, to an insert that needs an id while another one allocates the next block. */
@OnDatabases(TestDatabase.DERBY)
class DerbyTest extends AbstractSqlTest {
    private static final String LOCK_TIMEOUT = "40XL1";
    private static final String DEADLOCK = "40001";

    @BeforeEach
    void notOnDb2() {
        assumeFalse(database.isExternal("db2"), "the errors are Derby's");
    }

    @Test
    void firstCall_whoseInsertIsRolledBack_isNotInProgress_butAcquired() {
        AtomicInteger inserts = new AtomicInteger();
        SqlStore node =
                new SqlStore(fixture.database(failingInsert(1, LOCK_TIMEOUT, inserts), SqlFixture.LONG_TIMEOUTS));

        assertThat(node.acquire(reservation(anyDigest()), KeyHint.NEW)).isInstanceOf(Acquisition.Acquired.class);
        assertThat(inserts).hasValueGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCK_TIMEOUT, DEADLOCK})
    void startup_passes_whicheverOfItsInsertsIsRolledBack(String state) {
        AtomicInteger all = new AtomicInteger();
        fixture.started(failingInsert(0, state, all));
        assertThat(all).hasValueGreaterThan(3);

        for (int failing = 1; failing <= all.get(); failing++) {
            AtomicInteger inserts = new AtomicInteger();
            fixture.started(failingInsert(failing, state, inserts));
            assertThat(inserts).as("is repeated").hasValueGreaterThan(all.get());
        }
    }

    /** Db2 gets these checks as an untested database, and rolls back after a lock timeout as Derby does. */
    @Test
    void statementCheck_whoseClaimIsRolledBack_failsWithTheDatabasesError() {
        SqlDatabase node = fixture.database(
                intercepted((method, arguments) -> {
                    if (method.equals("prepareStatement") && isIn(".PortableClaim")) {
                        throw new SQLTransactionRollbackException("staged", LOCK_TIMEOUT);
                    }
                }),
                SqlFixture.LONG_TIMEOUTS);

        assertThatThrownBy(new StatementCheck(node)::run)
                .hasMessageStartingWith("claim")
                .matches(failure -> node.fault(failure) == StatementDialect.Fault.ROLLED_BACK);
    }

    private static boolean isIn(String className) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(className)));
    }

    private DataSource failingInsert(int number, String state, AtomicInteger inserts) {
        return intercepted((method, arguments) -> {
            // Startup also prepares statements that it only parses.
            if (method.equals("prepareStatement")
                    && ((String) arguments[0]).startsWith("INSERT")
                    && isIn(".JdbcSession")
                    && inserts.incrementAndGet() == number) {
                throw new SQLTransactionRollbackException("staged", state);
            }
        });
    }

    private interface Interceptor {
        void before(String method, Object[] arguments) throws SQLException;
    }

    private DataSource intercepted(Interceptor interceptor) {
        ClassLoader loader = getClass().getClassLoader();
        return (DataSource) Proxy.newProxyInstance(loader, new Class<?>[] {DataSource.class}, (pool, get, none) -> {
            Connection real = server().dataSource().getConnection();
            return Proxy.newProxyInstance(loader, new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                interceptor.before(method.getName(), arguments);
                try {
                    return method.invoke(real, arguments);
                } catch (InvocationTargetException failure) {
                    throw failure.getCause();
                }
            });
        });
    }
}
