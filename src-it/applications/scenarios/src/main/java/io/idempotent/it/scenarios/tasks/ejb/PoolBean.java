// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ejb;

import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Offers the datasource as a bean, whose client proxy hides the server's pool from the library. */
@ApplicationScoped
public class PoolBean {
    @Produces
    @ApplicationScoped
    @SuppressWarnings("BanJNDI") // The JNDI name is a constant.
    DataSource lookUp() throws NamingException {
        return InitialContext.doLookup("java:app/jdbc/shop");
    }
}
