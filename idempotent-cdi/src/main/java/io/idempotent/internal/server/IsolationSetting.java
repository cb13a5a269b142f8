// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.internal.server.quarkus.Quarkus;

/**
 * Names the setting that gives a connection pool the isolation level READ COMMITTED.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0, WildFly 39, Open Liberty 26.0, Quarkus 3.33. Test: {@code LockLevelsIT}.
 */
public final class IsolationSetting {
    private IsolationSetting() {}

    /** Returns the remedy for the server that runs the application, as the beginning of a sentence. */
    public static String describe(BeanContainer container) {
        if (Quarkus.isArc(container)) {
            return "Set quarkus.datasource.jdbc.transaction-isolation-level=read-committed, with the datasource's name"
                    + " before .jdbc if it has one";
        }
        return findServerSetting()
                + " (in a @DataSourceDefinition: isolationLevel = Connection.TRANSACTION_READ_COMMITTED)";
    }

    private static String findServerSetting() {
        if (System.getProperty("com.sun.aas.instanceRoot") != null) {
            return "Set transaction-isolation-level=read-committed on its JDBC connection pool";
        }
        if (System.getProperty("jboss.home.dir") != null) {
            return "Add <transaction-isolation>TRANSACTION_READ_COMMITTED</transaction-isolation> to the datasource";
        }
        if (System.getProperty("wlp.install.dir") != null) {
            return "Set isolationLevel=\"TRANSACTION_READ_COMMITTED\" on the <dataSource>";
        }
        return "Set the isolation level of its connection pool to READ COMMITTED";
    }
}
