// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus.shutdown;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.quarkus.narayana.jta.QuarkusTransaction;

/** Each method adds one booking in its own way, and runs {@code pause} between that write and its commit. */
@ApplicationScoped
public class Bookings {
    @Inject
    EntityManager entities;

    @Inject
    EntityManagerFactory factory;

    @Inject
    DataSource database;

    @Inject
    Idempotency idempotency;

    @Inject
    Bookings self;

    @Transactional
    @Idempotent(key = "#{name}")
    public void book(String name, Runnable pause) {
        persist(name, pause);
    }

    @Transactional
    public void bookInCallersTransaction(String name, Runnable pause) {
        self.book(name, () -> {});
        pause.run();
    }

    public void bookInBatch(String name, Runnable pause) throws Exception {
        var operation = idempotency.operation("batch").build();
        var results = operation.runEach(List.of(name), operation::key, item -> persist(item, pause));
        Optional<Exception> failure = results.get(0).failure();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    @Transactional
    @Idempotent(key = "#{name}", recovery = Recovery.RETRY)
    public CompletionStage<Void> bookInStage(String name, Runnable pause) {
        persist(name, pause);
        return CompletableFuture.completedFuture(null);
    }

    @Transactional
    @Idempotent(key = "#{name}")
    public void bookWithOwnEntityManager(String name, Runnable pause) {
        factory.createEntityManager().persist(new Booking(name));
        pause.run();
    }

    @Idempotent(key = "#{name}", recovery = Recovery.RETRY)
    public void bookThroughService(String name, Runnable pause) {
        self.persistInTransaction(name, pause);
    }

    @Idempotent(key = "#{name}", recovery = Recovery.RETRY)
    public void bookInProgrammaticTransaction(String name, Runnable pause) {
        QuarkusTransaction.requiringNew().run(() -> persist(name, pause));
    }

    @Transactional
    @Idempotent(key = "#{name}")
    public void bookWithJdbc(String name, Runnable pause) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO booking (name) VALUES (?)")) {
            insert.setString(1, name);
            insert.executeUpdate();
        }
        pause.run();
    }

    @Transactional
    public void persistInTransaction(String name, Runnable pause) {
        persist(name, pause);
    }

    private void persist(String name, Runnable pause) {
        entities.persist(new Booking(name));
        pause.run();
    }
}
