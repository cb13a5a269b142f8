// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient;
import io.idempotent.it.SampleClient.Method;
import io.idempotent.testing.Eventually;

/** What a visitor of the page can do, each time to both methods, and what came of it. Thread-safe: one deed at a time. */
final class Visitor {
    private static final Duration BOOKING_LIMIT = Duration.ofSeconds(55);
    private static final Duration LONGER_THAN_THE_SERVER_LIVES = Duration.ofSeconds(60);

    /** Numbers the deeds. All visitors share it, because they may share the books. */
    private static final AtomicInteger COUNT = new AtomicInteger();

    private final Installation installation;
    private final SampleClient desk;
    private final ReentrantLock one = new ReentrantLock();

    /** The name of the running action; empty if there is none. */
    private final AtomicReference<String> doing = new AtomicReference<>("");

    /** The deeds of each button, newest first. */
    private final Map<String, List<Deed>> deeds = new ConcurrentHashMap<>();

    private final Map<Method, List<JsonObject>> books = new ConcurrentHashMap<>();
    private volatile boolean isInvited;
    private volatile Health server = Health.UP;
    private volatile boolean isRedisRestarted;

    Visitor(Installation installation) {
        this.installation = installation;
        this.desk = installation.desk();
    }

    /** From now on more can be done than to kill Redis: nobody else makes trouble, or counts. */
    void invite() {
        isInvited = true;
    }

    /**
     * The rows of a method's books; as they were, while the server does not respond. It is synchronized, so that an older
     * reading cannot replace a newer one.
     */
    synchronized List<JsonObject> entries(Method method) {
        try {
            // A server that is starting holds a request until it is ready, and the page would show no outage meanwhile.
            if (server != Health.DOWN) {
                books.put(method, desk.ledger(method));
            }
        } catch (UncheckedIOException | IllegalStateException down) {
            // It is being started again.
        }
        return books.getOrDefault(method, List.of());
    }

    /** Does one thing; false if there is no such thing to do now. */
    boolean does(String name) {
        if (name.isEmpty() || !doing.compareAndSet("", name)) {
            return false;
        }
        one.lock(); // a look at the state may hold it
        try {
            if (name.equals("redis")) {
                switchRedis();
                return true;
            }
            return isInvited && doesToBoth(name);
        } finally {
            doing.set("");
            one.unlock();
        }
    }

    private boolean doesToBoth(String name) {
        switch (name) {
            case "click" -> clickTwice(begun(name, "orders"));
            case "deliver" -> deliverFiveTimes(begun(name, "wechat"));
            case "answer" -> loseTheResponse(begun(name, "charges"));
            case "crash" -> killTheServer(begun(name, "charges"));
            default -> {
                return false;
            }
        }
        return true;
    }

    private Deed begun(String name, String channel) {
        Deed deed = new Deed(channel, name + "-" + COUNT.incrementAndGet());
        deeds.computeIfAbsent(name, _ -> new CopyOnWriteArrayList<>()).addFirst(deed);
        return deed;
    }

    private void switchRedis() {
        if (installation.redis().isAlive()) {
            installation.redis().kill();
        } else {
            isRedisRestarted = true;
            installation.restartRedis();
        }
    }

    private void clickTwice(Deed order) {
        for (Method method : Method.values()) {
            String token = desk.token();
            atOnce(2, () -> desk.trade(method, order.channel(), token, order.body()));
        }
    }

    private void deliverFiveTimes(Deed payment) {
        for (Method method : Method.values()) {
            atOnce(5, () -> desk.deliver(method, payment.channel(), Plan.body(payment.number(), COUNT.get(), 1)));
        }
    }

    private void loseTheResponse(Deed charge) {
        desk.makeTrouble(100, 0, Duration.ZERO);
        for (Method method : Method.values()) {
            charge(charge, method);
        }
        desk.endTrouble();
        askAgain(charge);
    }

    /** When the bank has charged the card, and before the shop is told. */
    private void killTheServer(Deed charge) {
        server = Health.UP;
        desk.makeTrouble(0, 100, LONGER_THAN_THE_SERVER_LIVES);
        ExecutorService shops = Executors.newCachedThreadPool();
        try {
            for (Method method : Method.values()) {
                shops.execute(() -> chargeUntilItBegins(charge, method));
            }
            Eventually.becomesTrue(
                    BOOKING_LIMIT,
                    () -> charge.rows(entries(Method.GUARDED)) + charge.rows(entries(Method.UNGUARDED)) == 2);
            server = Health.DOWN;
            installation.restartServer();
            server = Health.BACK;
        } finally {
            shops.shutdown();
        }
        askAgain(charge);
    }

    /** A server that has just started, or has no Redis, may reject the first request. */
    private void chargeUntilItBegins(Deed charge, Method method) {
        Eventually.becomesTrue(BOOKING_LIMIT, () -> {
            charge(charge, method);
            return charge.rows(entries(method)) > 0;
        });
    }

    private static void atOnce(int times, Callable<HttpResponse<String>> request) {
        ExecutorService senders = Executors.newFixedThreadPool(times);
        try {
            senders.invokeAll(Collections.nCopies(times, request));
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } finally {
            senders.shutdown();
        }
    }

    /** The shop notes what it is told. */
    private void charge(Deed charge, Method method) {
        try {
            HttpResponse<String> answer = desk.trade(method, charge.channel(), charge.number(), charge.body());
            charge.receive(method, Answer.of(answer));
        } catch (IOException noAnswer) {
            charge.receive(method, Answer.NONE);
        }
    }

    /** Until the shop knows that its customer has paid, as shops do. */
    private void askAgain(Deed charge) {
        for (Method method : Method.values()) {
            if (!charge.answer(method).isFinal()) {
                charge(charge, method);
            }
        }
    }

    /** Follows what an operator decides. "Run again" starts nothing, so the shop then sends its request once more. */
    private void follow(Deed charge) {
        if (readRecord(charge)
                .filter(found -> found.getString("state").equals("free"))
                .isPresent()) {
            charge(charge, Method.GUARDED);
        }
        askAgain(charge);
        readRecord(charge).ifPresent(found -> charge.setNote(found.getString("note", "")));
    }

    private Optional<JsonObject> readRecord(Deed charge) {
        try {
            return desk.findRecord("charge", charge.number());
        } catch (UncheckedIOException | IllegalStateException down) {
            return Optional.empty();
        }
    }

    void describe(JsonObjectBuilder state) {
        String action = doing.get();
        // If another tab's poll holds the lock, that poll lets the shop ask again.
        if (action.isEmpty() && one.tryLock()) {
            try {
                deeds.values().stream()
                        .flatMap(List::stream)
                        .filter(Deed::isCharge)
                        .forEach(this::follow);
            } finally {
                one.unlock();
            }
        }
        if (!deeds.isEmpty()) {
            // The last reading may be from the middle of a deed.
            List.of(Method.values()).forEach(this::entries);
        }
        JsonObjectBuilder done = Json.createObjectBuilder();
        deeds.forEach((name, ofButton) -> done.add(name, describe(ofButton)));
        state.add("doing", action)
                .add("isInvited", isInvited)
                .add("server", server.name())
                .add("redis", redis().name())
                .add("console", console().toString())
                .add("ledger", installation.server().address().toString())
                .add("deeds", done);
    }

    private JsonArrayBuilder describe(List<Deed> ofButton) {
        JsonArrayBuilder all = Json.createArrayBuilder();
        ofButton.forEach(deed -> all.add(deed.json(books)));
        return all;
    }

    /** Looks at the process, because the demo's own switch can kill Redis, too. */
    private Health redis() {
        if (!installation.redis().isAlive()) {
            return Health.DOWN;
        }
        return isRedisRestarted ? Health.BACK : Health.UP;
    }

    /** With the name and password of an operator, so that no browser asks for them. */
    private URI console() {
        return URI.create("http://clerk:desk@" + installation.server().address().getAuthority() + "/api/login");
    }

    private enum Health {
        UP,
        DOWN,
        BACK
    }
}
