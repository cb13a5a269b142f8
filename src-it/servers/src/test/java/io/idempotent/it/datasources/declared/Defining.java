// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources.declared;

import java.sql.Connection;

import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.ejb.Stateless;

/** Defines a datasource of its own. */
@Stateless
@DataSourceDefinition(
        name = Defining.NAME,
        className = "org.h2.jdbcx.JdbcDataSource",
        url = "jdbc:h2:mem:defined;DB_CLOSE_DELAY=-1",
        user = "sa",
        password = "sa",
        isolationLevel = Connection.TRANSACTION_READ_COMMITTED)
public class Defining {
    public static final String NAME = "java:app/jdbc/defined";

    /** Gives the EJB a business method, which some servers require. */
    public String name() {
        return NAME;
    }
}
