// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.ledger;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Creates the tables when the application is deployed. */
@WebListener
public class StartupListener implements ServletContextListener {
    @Inject
    Schema schema;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        schema.create();
    }
}
