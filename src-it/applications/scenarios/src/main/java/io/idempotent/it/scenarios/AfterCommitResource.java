// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.InternalServerErrorException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;

import io.idempotent.AfterCommitTasks;
import io.idempotent.Idempotent;

/** Starts tasks after the commit. Each has an effect under the key and a suffix of its own. */
@Path("after-commit/{key}")
@ApplicationScoped
public class AfterCommitResource {
    @Inject
    AfterCommitTasks afterCommit;

    @Inject
    Effects effects;

    @Inject
    Database database;

    @Inject
    Instance<Executor> executors;

    @POST
    @Transactional
    @Idempotent(
            name = "after-commit",
            key = "#{key}",
            payload = {})
    public void place(@PathParam("key") String key, @QueryParam("fails") boolean fails) {
        Executor executor = findExecutor();
        afterCommit.run(() -> effects.addInTransaction(key + "-failed", AfterCommitResource::fail));
        afterCommit.run(() -> addIfPlaced(key, "-task"));
        afterCommit.run(() -> executor.execute(() -> addIfPlaced(key, "-executor")));
        afterCommit.run(() -> effects.add(key + "-plain"));
        effects.add(key);
        if (fails) {
            throw new InternalServerErrorException();
        }
    }

    /** Starts two tasks. One writes without a transaction, while the other is in a transaction that then rolls back. */
    @POST
    @Path("together")
    @Transactional
    public void startTwoTasks(@PathParam("key") String key) {
        Executor executor = findExecutor();
        CompletableFuture<Void> connected = newStep();
        CompletableFuture<Void> begun = newStep();
        CompletableFuture<Void> written = newStep();
        CompletableFuture<Void> rolledBack = newStep();
        Runnable failing = () -> {
            connected.join();
            try {
                effects.addInTransaction(key + "-failed", () -> {
                    begun.complete(null);
                    written.join();
                    fail();
                });
            } finally {
                rolledBack.complete(null);
            }
        };
        Runnable writing = () -> {
            try (Connection connection = database.connection()) {
                connected.complete(null);
                begun.join();
                effects.add(connection, key);
                written.complete(null);
                rolledBack.join();
            } catch (SQLException failure) {
                throw new IllegalStateException(failure);
            }
            effects.addAlone(key + "-ended");
        };
        afterCommit.run(() -> List.of(failing, writing).forEach(executor::execute));
    }

    private static CompletableFuture<Void> newStep() {
        return new CompletableFuture<Void>().orTimeout(1, TimeUnit.MINUTES);
    }

    private void addIfPlaced(String key, String suffix) {
        effects.addInTransaction(key + suffix, () -> {
            if (effects.count(key) != 1) {
                fail();
            }
        });
    }

    private static void fail() {
        throw new IllegalStateException("This fails on purpose");
    }

    /** Returns the managed executor of Jakarta EE or of MicroProfile. Helidon has neither. */
    @SuppressWarnings("BanJNDI") // The name is a constant.
    private Executor findExecutor() {
        try {
            return InitialContext.doLookup("java:comp/DefaultManagedExecutorService");
        } catch (NamingException noJndi) {
            return findExecutorBean();
        }
    }

    private Executor findExecutorBean() {
        try {
            Class<?> managed = Class.forName("org.eclipse.microprofile.context.ManagedExecutor");
            return executors.select(managed.asSubclass(Executor.class)).get();
        } catch (ClassNotFoundException absent) {
            return task -> new Thread(task).start();
        }
    }
}
