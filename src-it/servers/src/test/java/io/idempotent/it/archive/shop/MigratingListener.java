// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

import org.flywaydb.core.Flyway;

/** The way of an application without EJBs, whose JNDI names Payara binds only when its web module starts. */
@WebListener
public class MigratingListener implements ServletContextListener {
    /** A variable of Open Liberty, where the library creates its tables before context listeners run. */
    public static final String RUNS_LATE = "LISTENERS_RUN_LATE";

    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        Flyway.configure()
                .dataSource(database)
                .baselineOnMigrate(System.getenv(RUNS_LATE) != null)
                .baselineVersion("0")
                .load()
                .migrate();
    }
}
