// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;

import io.quarkus.runtime.Startup;
import org.flywaydb.core.Flyway;

/** Runs Flyway after the library has started, and before the scenarios create their table. */
@Startup(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class Migrations {
    @Inject
    Flyway flyway;

    @PostConstruct
    void migrate() {
        flyway.migrate();
    }
}
