// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.sql.SQLException;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

import io.agroal.api.AgroalDataSource;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the contract in a session whose time zone is not the JVM's. */
@Tag("slow")
@Tag("mariadb")
@IdempotentTest(settings = "idempotent.datasource=real")
class OutboxOnMariaDbTest extends OutboxContract {
    @Dependent
    static class Database {
        @Produces
        @Singleton
        @Named("real")
        AgroalDataSource open() throws SQLException {
            TestDatabase database = TestDatabase.MARIADB;
            return Pools.open(database.inZone(database.newUrl(), "Asia/Shanghai"));
        }

        void close(@Disposes @Named("real") AgroalDataSource pool) {
            pool.close();
        }
    }
}
