// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.it.scenarios.Database;

/**
 * Makes calls on threads that nothing stops, as a consumer of a message broker may. An application that stops serves no
 * requests, so the calls and the test signal to each other through files in the directory {@code SIGNALS}.
 */
@Path("calls")
@ApplicationScoped
public class BackgroundCalls {
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    @Inject
    Carts carts;

    @Inject
    CartDesk desk;

    @Inject
    Instance<CartDesk.OfEjb> ejb;

    @Inject
    Database database;

    @Inject
    UserTransaction transaction;

    @PersistenceContext
    EntityManager entities;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Path("now/{form}/{name}")
    public void callNow(@PathParam("form") CallForm form, @PathParam("name") String name) throws Exception {
        call(form, name, () -> {});
    }

    /** Begins a call that pauses before its commit, until the test releases it or the server has closed JPA. */
    @POST
    @Path("held/{form}/{name}")
    public void hold(@PathParam("form") CallForm form, @PathParam("name") String name) {
        BooleanSupplier isReleased = watchRelease(name);
        start(() -> callAndReport(form, name, () -> {
            signal(name + ".held", "");
            while (!isReleased.getAsBoolean()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }));
    }

    /** Makes one call after another, until the test releases the consumer or the server has closed JPA. */
    @POST
    @Path("repeated/{form}/{name}")
    public void consume(@PathParam("form") CallForm form, @PathParam("name") String name) {
        BooleanSupplier isReleased = watchRelease(name);
        Runnable work = () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
        start(() -> {
            signal(name + ".held", "");
            for (int message = 0; !isReleased.getAsBoolean(); message++) {
                if (!callAndReport(form, name + "-" + message, work)) {
                    break;
                }
            }
            signal(name + ".stopped", "");
        });
    }

    /** Signals when the library waits for running calls. The log cannot show that, because SIGTERM closes it. */
    @POST
    @Path("shutdown/{name}")
    public void reportShutdown(@PathParam("name") String name) {
        BooleanSupplier isReleased = watchRelease(name);
        start(() -> {
            while (!isShutdownWaiting() && !isReleased.getAsBoolean()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
            signal(name + ".waits", "");
        });
    }

    private static boolean isShutdownWaiting() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().equals("io.idempotent.internal.cdi.runtime.GracefulShutdown"));
    }

    private BooleanSupplier watchRelease(String name) {
        EntityManagerFactory factory = entities.getEntityManagerFactory();
        File release = new File(System.getenv("SIGNALS"), name + ".released");
        long began = System.nanoTime();
        return () -> release.exists() || !factory.isOpen() || System.nanoTime() - began > LIMIT_NANOS;
    }

    private boolean callAndReport(CallForm form, String name, Runnable pause) {
        try {
            call(form, name, pause);
            signal(name + ".returned", "");
            return true;
        } catch (Exception | LinkageError failure) {
            signal(name + ".threw", failure + ", caused by " + failure.getCause());
            return false;
        }
    }

    private void call(CallForm form, String name, Runnable pause) throws Exception {
        Runnable addAndPause = () -> {
            carts.add(name);
            pause.run();
        };
        switch (form) {
            case OWN_TRANSACTION -> desk.run(name, addAndPause);
            case CALLERS_TRANSACTION -> callInTransaction(name, () -> carts.add(name), pause);
            case WITHOUT_KEY -> desk.runWithOptionalKey(null, addAndPause);
            case INNER_TRANSACTION -> desk.runWithoutTransaction(name, () -> carts.addInTransaction(name, pause));
            case JDBC -> callInTransaction(name, () -> insertWithJdbc(name), pause);
            case EJB -> ejb.get().run(name, addAndPause);
        }
    }

    private void insertWithJdbc(String name) {
        database.update(
                "INSERT INTO cart (id, name) VALUES (?, ?)", UUID.randomUUID().toString(), name);
    }

    private void callInTransaction(String name, Runnable write, Runnable pause) throws Exception {
        transaction.begin();
        try {
            desk.run(name, write);
            pause.run();
        } catch (RuntimeException failure) {
            transaction.rollback();
            throw failure;
        }
        transaction.commit();
    }

    /** The shutdown hook keeps the process alive after SIGTERM, so that a late call reaches its commit. */
    private static void start(Runnable calls) {
        CompletableFuture<Void> ended = CompletableFuture.runAsync(addContext(calls), task -> new Thread(task).start());
        Runtime.getRuntime().addShutdownHook(new Thread(ended::join));
    }

    @SuppressWarnings("BanJNDI") // The JNDI name is a constant.
    private static Runnable addContext(Runnable calls) {
        try {
            ContextService contexts = InitialContext.doLookup("java:comp/DefaultContextService");
            return contexts.contextualRunnable(calls);
        } catch (NamingException withoutServer) {
            return calls;
        }
    }

    private static void signal(String file, String content) {
        try {
            Files.writeString(new File(System.getenv("SIGNALS"), file).toPath(), content);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
