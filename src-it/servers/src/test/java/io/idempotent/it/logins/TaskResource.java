// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.IdempotencyException;
import io.idempotent.it.scenarios.logins.OrderResource;
import io.idempotent.it.scenarios.logins.Orders;

/** Calls a bean on another thread, in each of the ways that a server offers. */
@Path("tasks")
@Produces("text/plain")
@RequestScoped
public class TaskResource {
    @Resource
    ManagedExecutorService executor;

    @Resource
    ManagedScheduledExecutorService scheduler;

    @Resource
    ManagedThreadFactory threads;

    @Inject
    Worker worker;

    @Inject
    TaskTimers timers;

    /** Calls the idempotent bean, and passes its result or rejection to whoever waits for it. */
    @ApplicationScoped
    public static class Worker {
        private final Map<String, CompletableFuture<String>> results = new ConcurrentHashMap<>();
        private final Map<String, CompletableFuture<Void>> gates = new ConcurrentHashMap<>();

        @Inject
        Orders orders;

        public void invoice(String key) {
            String text;
            try {
                text = orders.invoice(key);
            } catch (IdempotencyException rejection) {
                text = rejection.refusal().name();
            }
            results.computeIfAbsent(key, _ -> new CompletableFuture<>()).complete(text);
        }

        @Asynchronous
        public void invoiceAsynchronously(String key) {
            invoice(key);
        }

        public CompletableFuture<Void> gate(String key) {
            return gates.computeIfAbsent(key, _ -> new CompletableFuture<>());
        }

        public String await(String key) throws Exception {
            String text =
                    results.computeIfAbsent(key, _ -> new CompletableFuture<>()).get(50, TimeUnit.SECONDS);
            results.remove(key);
            gates.remove(key);
            return text;
        }
    }

    @POST
    @Path("now/{way}")
    public String run(@PathParam("way") String way, @HeaderParam(OrderResource.KEY) String key) throws Exception {
        Worker bean = worker;
        Runnable task = () -> bean.invoice(key);
        switch (way) {
            case "direct" -> task.run();
            case "submitted" -> executor.submit(task);
            case "stage" -> executor.runAsync(() -> {}).thenRunAsync(task, executor);
            case "nested" -> executor.execute(() -> executor.execute(task));
            case "submitted-to-scheduler" -> scheduler.submit(task);
            case "asynchronous" -> worker.invoiceAsynchronously(key);
            case "scheduled" -> scheduler.schedule(task, 1, TimeUnit.MILLISECONDS);
            case "scheduled-by-task" -> executor.execute(() -> scheduler.schedule(task, 1, TimeUnit.MILLISECONDS));
            case "task-of-job" -> scheduler.schedule(() -> executor.execute(task), 1, TimeUnit.MILLISECONDS);
            case "periodic" -> scheduler.scheduleAtFixedRate(task, 0, 1, TimeUnit.DAYS);
            case "thread" -> threads.newThread(task).start();
            case "timer" -> timers.start(key);
            default -> throw new IllegalArgumentException(way);
        }
        return worker.await(key);
    }

    /** Responds with only a status, before the task makes its call. */
    @POST
    @Path("accepted")
    public void accept(@HeaderParam(OrderResource.KEY) String key) {
        Worker bean = worker;
        executor.execute(() -> {
            bean.gate(key).join();
            bean.invoice(key);
        });
    }

    @POST
    @Path("accepted-with-body")
    public String acceptWithBody(@HeaderParam(OrderResource.KEY) String key) {
        accept(key);
        return "accepted";
    }

    /** Lets the task of an earlier request go on. */
    @POST
    @Path("continued")
    public String proceed(@HeaderParam(OrderResource.KEY) String key) throws Exception {
        worker.gate(key).complete(null);
        return worker.await(key);
    }
}
