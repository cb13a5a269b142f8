// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.idempotent.it.scenarios.callers.Rollback;
import io.idempotent.it.scenarios.callers.Rollback.Ending;
import io.idempotent.it.scenarios.callers.Rollback.Endpoint;
import io.idempotent.it.scenarios.callers.Rollback.History;
import io.idempotent.it.server.Http;

/**
 * Checks {@link Rollback}s after what earlier requests have left in the server. The first delivery must get the status
 * of its own failure and write nothing, and its retry must run.
 */
final class Histories {
    /** A client cannot choose the server's thread, so each history is sent several times at once. */
    private static final int SENDERS = 8;

    private final Http http;
    private final Mappers mappers;

    /** The exception mappers of the application. */
    enum Mappers {
        NONE(""),
        GENERAL("GeneralMapper"),
        GENERAL_AND_TRANSACTIONAL("GeneralMapper|TransactionalMapper");

        private final String classNames;

        Mappers(String classNames) {
            this.classNames = classNames;
        }

        /** Returns a regular expression. */
        String classNames() {
            return classNames;
        }
    }

    Histories(Http http, Mappers mappers) {
        this.http = http;
        this.mappers = mappers;
    }

    /** Deals the cases out to the histories, and returns one line for each request that fails. */
    List<String> breaches(List<Rollback> cases) throws Exception {
        List<String> breaches = new ArrayList<>();
        List<History> histories = List.of(History.values());
        ExecutorService senders = Executors.newFixedThreadPool(SENDERS);
        try {
            for (History history : histories) {
                Callable<Optional<String>> earlier = named("history/" + history, () -> leave(history));
                breaches.addAll(run(senders, Collections.nCopies(SENDERS, earlier)));
                List<Callable<Optional<String>>> later = new ArrayList<>();
                for (int index = histories.indexOf(history); index < cases.size(); index += histories.size()) {
                    Rollback rollback = cases.get(index);
                    later.add(named(rollback + " after " + history, () -> deliverTwice(rollback)));
                }
                breaches.addAll(run(senders, later));
            }
            return breaches;
        } finally {
            senders.shutdownNow();
        }
    }

    private static List<String> run(ExecutorService senders, List<Callable<Optional<String>>> checks) throws Exception {
        List<String> breaches = new ArrayList<>();
        for (Future<Optional<String>> result : senders.invokeAll(checks)) {
            result.get().ifPresent(breaches::add);
        }
        return breaches.stream().distinct().toList();
    }

    /** A stale response can also break a connection, or leave a request without any response. */
    private static Callable<Optional<String>> named(String name, Supplier<Optional<String>> check) {
        return () -> {
            try {
                return check.get().map(breach -> name + ": " + breach);
            } catch (UncheckedIOException | IllegalStateException broken) {
                return Optional.of(name + ": " + broken.getMessage());
            }
        };
    }

    private Optional<String> leave(History history) {
        int status = http.call("history/" + history).statusCode();
        int expected = switch (history) {
            case THREW_WITH_ENTITY -> 409;
            case THREW_WITHOUT_ENTITY -> 410;
            case THREW_REDIRECT -> 303;
            case FAILED_COMMIT, TIMED_OUT -> 500;
        };
        return status == expected ? Optional.empty() : Optional.of("got " + status);
    }

    private Optional<String> deliverTwice(Rollback rollback) {
        String event = rollback.event(UUID.randomUUID().toString());
        String key = rollback.has(Endpoint.TOKEN) ? http.token() : event;
        HttpResponse<byte[]> first = deliver(rollback, event, key);
        if (!rollback.ending().allows(first.statusCode())) {
            return Optional.of("got " + describe(first));
        }
        if (!isMappedByApplication(rollback, first)) {
            return Optional.of("the application's mapper was passed over: "
                    + first.headers().map());
        }
        if (!rows(event).isEmpty()) {
            return Optional.of("committed " + rows(event));
        }
        HttpResponse<byte[]> retry = deliver(rollback, event, key);
        if (retry.statusCode() != 200) {
            return Optional.of("the retry got " + describe(retry));
        }
        List<String> expected = rollback.hasTransactionalEndpoint() ? List.of("", ":caller") : List.of("");
        return rows(event).equals(expected) ? Optional.empty() : Optional.of("the retry wrote " + rows(event));
    }

    /** Servers report a failed commit with different exceptions. The nearest mapper of the application must get it. */
    private boolean isMappedByApplication(Rollback rollback, HttpResponse<byte[]> response) {
        if (mappers == Mappers.NONE || !rollback.has(Ending.FAILED_COMMIT, Ending.FAILED_COMMIT_AFTER_CATCH)) {
            return true;
        }
        return response.headers()
                .firstValue("X-Mapper")
                .filter(name -> mappers == Mappers.GENERAL || !name.equals("general TransactionalException"))
                .isPresent();
    }

    private HttpResponse<byte[]> deliver(Rollback rollback, String event, String key) {
        Endpoint endpoint = rollback.endpoint();
        if (endpoint == Endpoint.WITHOUT_KEY) {
            return http.call("rollbacks/" + Endpoint.OPTIONAL_HEADER + "/" + event);
        }
        String resource = endpoint.name().startsWith("EJB") ? "rollbacks-ejb/" : "rollbacks/";
        return http.call(resource + endpoint + "/" + event, Map.of("Idempotency-Key", key));
    }

    private static String describe(HttpResponse<byte[]> response) {
        String body = Http.text(response);
        return response.statusCode() + " '" + body.substring(0, Math.min(body.length(), 100)) + "'";
    }

    /** Returns the rows of an event, without the event's name. */
    private List<String> rows(String event) {
        return http.get("callers/rows/" + event)
                .lines()
                .map(item -> item.substring(event.length()))
                .sorted()
                .toList();
    }
}
