// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.stops;

import java.util.concurrent.Callable;
import java.util.function.Consumer;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.it.scenarios.tasks.ends.CartDesk;

/** Makes a call in a transaction that commits only when the test releases it, which it does after a redeployment. */
@Path("late")
@ApplicationScoped
public class LateCalls {
    @Inject
    CartDesk desk;

    @Inject
    Consumer<String> writes;

    @Inject
    Boundary boundary;

    @Resource
    UserTransaction transaction;

    @Resource
    ContextService contexts;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Path("now/{name}")
    public void call(@PathParam("name") String name) {
        desk.run(name, () -> writes.accept(name));
    }

    @POST
    @Path("user-transaction/{name}")
    public void holdUserTransaction(@PathParam("name") String name) {
        start(name, () -> {
            transaction.begin();
            callAndPause(name);
            transaction.commit();
            return null;
        });
    }

    @POST
    @Path("transactional/{name}")
    public void holdTransactional(@PathParam("name") String name) {
        start(name, () -> {
            boundary.run(() -> callAndPause(name));
            return null;
        });
    }

    private void callAndPause(String name) {
        call(name);
        Signals.send(name + ".held", "");
        Signals.await(name + ".released");
    }

    private void start(String name, Callable<?> calls) {
        new Thread(contexts.contextualRunnable(() -> Signals.report(name, calls))).start();
    }

    @ApplicationScoped
    public static class Boundary {
        @Transactional
        public void run(Runnable work) {
            work.run();
        }
    }
}
