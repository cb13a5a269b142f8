// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.upgrade;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Has every resource that the server finds. */
@ApplicationPath("api")
public class ShopApplication extends Application {
    /** The JNDI name of its datasource. */
    public static final String DATASOURCE = "jdbc/shop";
}
