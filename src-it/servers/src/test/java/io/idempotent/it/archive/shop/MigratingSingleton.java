// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import javax.sql.DataSource;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;

import org.flywaydb.core.Flyway;

/** The usual way to run Flyway on an application server. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class MigratingSingleton {
    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    @PostConstruct
    void migrate() {
        Flyway.configure().dataSource(database).load().migrate();
    }
}
