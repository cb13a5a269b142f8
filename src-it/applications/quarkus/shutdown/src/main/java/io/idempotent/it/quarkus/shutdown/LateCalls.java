// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus.shutdown;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.quarkus.logging.Log;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Stops the application right after its start, and makes calls during that shutdown. It logs how each call ends. */
@ApplicationScoped
public class LateCalls {
    private interface Call {
        void run(String name, Runnable pause) throws Exception;
    }

    private final CompletableFuture<Void> jpaClosed = new CompletableFuture<>();
    private final List<CompletableFuture<Void>> running = new ArrayList<>();

    @Inject
    Bookings bookings;

    @ConfigProperty(name = "calls")
    List<String> names;

    /** If this is true, the calls commit only after Quarkus has closed JPA. */
    @ConfigProperty(name = "held")
    boolean isHeld;

    void stop(@Observes StartupEvent event) {
        Quarkus.asyncExit();
    }

    void beginCalls(@Observes ShutdownEvent event) {
        run("before", bookings::book, () -> {});
        for (String name : names) {
            if (isHeld) {
                holdBeforeCommit(name);
            } else {
                run(name, findCall(name), () -> {});
            }
        }
    }

    /** Quarkus fires this event after it has closed JPA, and before it closes the datasource. */
    void endCalls(@Observes @BeforeDestroyed(ApplicationScoped.class) Object application) {
        jpaClosed.complete(null);
        running.forEach(CompletableFuture::join);
        run("after", bookings::bookWithJdbc, () -> {});
    }

    private void holdBeforeCommit(String name) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        Runnable pause = () -> {
            Log.infof("%s is held", name);
            written.complete(null);
            jpaClosed.join();
        };
        CompletableFuture<Void> call =
                CompletableFuture.runAsync(() -> run(name, findCall(name), pause), task -> new Thread(task).start());
        running.add(call);
        CompletableFuture.anyOf(written, call).join();
    }

    private Call findCall(String name) {
        return switch (name) {
            case "method" -> bookings::book;
            case "caller" -> bookings::bookInCallersTransaction;
            case "batch" -> bookings::bookInBatch;
            case "stage" ->
                (key, pause) ->
                        bookings.bookInStage(key, pause).toCompletableFuture().join();
            case "manager" -> bookings::bookWithOwnEntityManager;
            case "service" -> bookings::bookThroughService;
            case "programmatic" -> bookings::bookInProgrammaticTransaction;
            case "jdbc" -> bookings::bookWithJdbc;
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static void run(String name, Call call, Runnable pause) {
        try {
            call.run(name, pause);
            Log.infof("%s returned", name);
        } catch (Exception failure) {
            Log.infof(failure, "%s threw", name);
        }
    }
}
