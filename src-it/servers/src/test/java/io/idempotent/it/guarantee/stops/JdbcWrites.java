// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.stops;

import java.util.UUID;
import java.util.function.Consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.it.scenarios.Database;

/** Adds a cart with JDBC. */
@ApplicationScoped
public class JdbcWrites implements Consumer<String> {
    @Inject
    Database database;

    @Override
    public void accept(String name) {
        database.update(
                "INSERT INTO cart (id, name) VALUES (?, ?)", UUID.randomUUID().toString(), name);
    }
}
