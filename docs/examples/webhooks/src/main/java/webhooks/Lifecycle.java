// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** A listener, because Payara fires CDI's {@code Startup} event before it has bound the WAR's datasource. */
@WebListener
public class Lifecycle implements ServletContextListener {
    @Inject
    Database database;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        database.createTables();
    }
}
