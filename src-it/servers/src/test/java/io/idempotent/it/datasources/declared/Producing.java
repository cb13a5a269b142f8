// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources.declared;

import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Offers the datasource that the {@code web.xml} defines as a bean. */
@ApplicationScoped
public class Producing {
    @Produces
    @SuppressWarnings("BanJNDI") // The name is a constant.
    DataSource database() throws NamingException {
        return InitialContext.doLookup("java:app/jdbc/shop");
    }
}
