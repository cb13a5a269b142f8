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

/** Runs the contract on the default database of GlassFish. */
@IdempotentTest(settings = "idempotent.datasource=real")
class OutboxOnDerbyTest extends OutboxContract {
    /** Derby's reads would wait for the open transaction. */
    @Override
    void assertNothingIsVisible() {}

    @Dependent
    static class Database {
        @Produces
        @Singleton
        @Named("real")
        AgroalDataSource open() throws SQLException {
            return Pools.open(TestDatabase.DERBY.newUrl());
        }

        void close(@Disposes @Named("real") AgroalDataSource pool) {
            pool.close();
        }
    }
}
