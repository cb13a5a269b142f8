// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.helidon;

import javax.sql.DataSource;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Named;
import jakarta.interceptor.Interceptor;

import org.flywaydb.core.Flyway;

/** Runs Flyway after the library has started, and before the scenarios create their table. */
@ApplicationScoped
public class Migrations {

    void migrate(
            @Observes @Priority(Interceptor.Priority.APPLICATION) Startup event,
            @Named("enlisted") DataSource database) {
        Flyway.configure().dataSource(database).load().migrate();
    }
}
