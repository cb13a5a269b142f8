// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.sql.Connection;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.Database;

/** Writes a row and fails, as the methods of {@link DefaultsResource} do. */
@ApplicationScoped
public class Failures {
    @Inject
    Database database;

    @Inject
    Postings postings;

    /** A bean with a {@code REQUIRED} idempotent method, which has no {@code rollbackOn}. */
    public interface Desk {
        void book(String ending, String event) throws Exception;
    }

    /** Returns the ending if it is a status, and throws otherwise. */
    public Response writeAndFail(String ending, String event, Exception failure) throws Exception {
        try (Connection connection = database.connection()) {
            postings.write(event, connection);
        }
        if (ending.matches("\\d+")) {
            return Response.status(Integer.parseInt(ending)).entity(ending).build();
        }
        throw failure;
    }
}
