// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Loopback;

/** Every holder of a lock calls this server during its work. So the test sees an overlap, also between two nodes. */
final class LockObserver implements AutoCloseable {
    /** The length of a visit. It gives a second holder the time to overlap. */
    private static final Duration WORK = Duration.ofMillis(20);

    private final HttpServer server = HttpServer.create(new InetSocketAddress(Loopback.address(), 0), 0);
    private final ExecutorService visits = Executors.newCachedThreadPool();
    private final Map<String, Stop> stops = new ConcurrentHashMap<>();
    private final Set<String> visited = ConcurrentHashMap.newKeySet();
    private final Set<String> overlapped = ConcurrentHashMap.newKeySet();

    /** Keeps one holder in its work until it is closed. */
    static final class Stop implements AutoCloseable {
        private final CompletableFuture<Void> opened = new CompletableFuture<>();
        private volatile boolean isReached;

        boolean isReached() {
            return isReached;
        }

        private void pass() {
            isReached = true;
            opened.join();
        }

        @Override
        public void close() {
            opened.complete(null);
        }
    }

    LockObserver() throws IOException {
        server.createContext("/", this::visit);
        server.setExecutor(visits);
        server.start();
    }

    /** Returns the URL to which a holder appends its article. */
    String url() {
        return "http://" + Loopback.HOST + ":" + server.getAddress().getPort() + "/";
    }

    Stop stopNextHolder(String article) {
        Stop stop = new Stop();
        stops.put(article, stop);
        return stop;
    }

    boolean hasSeenOverlap(String article) {
        return overlapped.contains(article);
    }

    private void visit(HttpExchange exchange) throws IOException {
        String article = exchange.getRequestURI().getPath().substring(1);
        if (!visited.add(article)) {
            overlapped.add(article);
        }
        Stop stop = stops.remove(article);
        if (stop != null) {
            stop.pass();
        }
        Eventually.pause(WORK);
        visited.remove(article);
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        visits.shutdownNow();
    }
}
