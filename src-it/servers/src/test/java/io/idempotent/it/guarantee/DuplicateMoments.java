// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.idempotent.KeyType;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;

/**
 * Sends a duplicate at each {@link Moment} of a request that returns a JPA entity, and compares it with the first
 * response. Every case has a new key, and must write exactly one row. A response with a lazy list is also compared with
 * that of the same method without the annotation.
 */
final class DuplicateMoments {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Http http;
    private final TaskTables tables;
    private final boolean isBehindProvider;
    private final List<String> breaches = new ArrayList<>();
    private final List<Committed> committed = new ArrayList<>();

    enum Moment {
        DURING_THE_METHOD,
        BETWEEN_COMMIT_AND_RESPONSE,
        AFTER_THE_RESPONSE,
        /** The record is as the commit has left it, without anything that the node stored later. */
        AFTER_A_CRASH
    }

    /** The component that has the annotation. A service is called by a resource without it. */
    enum Component {
        BEAN,
        EJB,
        SERVICE
    }

    /** The form in which the method returns its entity. */
    enum Result {
        ENTITY,
        PUBLIC_FIELDS,
        RESPONSE,
        LIST,
        PAGE,
        RECORD,
        GETTERS,
        FILTERED,
        LAZY_LIST,
        LAZY_LIST_AS_XML,
        LAZY_LIST_IN_LIST;

        boolean hasLazyList() {
            return name().startsWith("LAZY_LIST");
        }

        /** {@link #FILTERED} has an undeclared filter, and a declared provider could get no copy of {@link #GETTERS}. */
        boolean isStoredByCommit() {
            return this != FILTERED && this != GETTERS;
        }
    }

    /** What the method writes. All values but the first two change an element of a lazy list, as {@code Board.Edit} does. */
    enum Change {
        INSERT,
        UPDATE,
        PERSIST,
        REMOVE,
        NATIVE_INSERT;

        boolean isOfLazyList() {
            return this != INSERT && this != UPDATE;
        }
    }

    record Case(Component component, KeyType key, Result result, Change change) {
        String table() {
            return result == Result.PUBLIC_FIELDS ? "note" : "task";
        }

        private boolean exists() {
            boolean isBareEntity =
                    result == Result.ENTITY || result == Result.PUBLIC_FIELDS || result == Result.LAZY_LIST;
            return result.hasLazyList() == change.isOfLazyList()
                    && (component != Component.SERVICE || (key == KeyType.PARAM && isBareEntity));
        }
    }

    private record Request(Case of, String title, long id, String path, String key) {}

    private record Committed(Request request, String response, TaskTables.Snapshot record) {}

    /** Behind a declared provider, no commit stores a response, because JSON cannot restore all fields of the entities. */
    DuplicateMoments(Http http, TaskTables tables, boolean isBehindProvider) {
        this.isBehindProvider = isBehindProvider;
        this.http = http;
        this.tables = tables;
    }

    /** Returns every case for a step of 1, and a sample for a larger step. */
    static List<Case> cases(int step, Component... components) {
        List<Case> all = new ArrayList<>();
        for (Component component : components) {
            for (KeyType key : KeyType.values()) {
                for (Result result : Result.values()) {
                    for (Change change : Change.values()) {
                        all.add(new Case(component, key, result, change));
                    }
                }
            }
        }
        all.removeIf(one -> !one.exists());
        return IntStream.range(0, all.size())
                .filter(i -> i % step == 0)
                .mapToObj(all::get)
                .toList();
    }

    List<String> breaches() {
        return breaches;
    }

    /** Sends a first request, and a duplicate at each moment but the last. */
    void sendWithDuplicates(Case one) throws SQLException {
        if (one.change() == Change.REMOVE && isOfHibernate()) {
            // Hibernate demands that a method also takes a removed entity out of its lists.
            return;
        }
        Request request = prepare(one);
        CompletableFuture<String> first = send(request, "first");
        await("method", request, first);
        CompletableFuture<String> duringMethod = send(request, "duplicate");
        await("duplicate", request, duringMethod);
        release("method", request);

        await("commit", request, first);
        if (first.isDone()) {
            breaches.add(one + ": the first request did not commit, and got " + first.join());
            return;
        }
        TaskTables.Snapshot record = tables.readNewestRecord();
        String beforeResponse = send(request, "duplicate").join();
        release("commit", request);

        Committed call = new Committed(request, first.join(), record);
        committed.add(call);
        compare(call, Moment.DURING_THE_METHOD, duringMethod.join());
        compare(call, Moment.BETWEEN_COMMIT_AND_RESPONSE, beforeResponse);
        compare(call, Moment.AFTER_THE_RESPONSE, send(request, "duplicate").join());
        boolean needsTwoCommits = !one.key().isFromArguments() && isStoredByCommit(one);
        if (needsTwoCommits && !tables.readNewestRecord().equals(record)) {
            breaches.add(one + ": the request committed a third time");
        }
    }

    /** Gives each record the content that a crash right after its commit would have left, and sends a duplicate. */
    void sendDuplicatesAfterCrash() throws SQLException {
        for (Committed call : committed) {
            tables.restore(call.record());
            compare(
                    call,
                    Moment.AFTER_A_CRASH,
                    send(call.request(), "duplicate").join());
            if (call.request().of().result().hasLazyList()) {
                compareWithControl(call.request(), call.response());
            } else {
                checkRow(call.request(), call.response());
            }
        }
    }

    /**
     * Checks that the annotation has changed neither the first response nor what later requests read. On Hibernate, the
     * method without the annotation fails, because its list cannot be loaded after the commit.
     */
    private void compareWithControl(Request request, String response) throws SQLException {
        Case one = request.of();
        String title = UUID.randomUUID().toString();
        long id = tables.addBoard();
        String path = "tasks/PLAIN/%s/%s?id=%s&edit=%s".formatted(one.result(), title, id, one.change());
        Request control = new Request(one, title, id, path, title);
        release("method", control);
        release("commit", control);
        String expected = send(control, "control").join();

        boolean isRight = isOfHibernate()
                ? response.contains("new")
                : withoutIds(response).equals(withoutIds(expected));
        if (!response.startsWith("200") || !isRight) {
            breaches.add(one + ": the first response was " + response + ", and without the annotation " + expected);
        }
        if (!readTitles(request).equals(readTitles(control))) {
            breaches.add(one + ": a later request read " + readTitles(request) + " instead of " + readTitles(control));
        }
    }

    private boolean isOfHibernate() {
        return Http.text(http.call("tasks/PLAIN/provider")).contains("hibernate");
    }

    private static String withoutIds(String response) {
        return response.replaceAll("(?<=[:>])\\d+", "#");
    }

    private String readTitles(Request request) {
        return Http.text(http.call("tasks/PLAIN/titles?id=" + request.id()));
    }

    /** Lets several requests commit at once, so that their transactions hold all connections of a pool of that size. */
    void sendAtOnce(Case one, int count) throws SQLException {
        Map<Request, CompletableFuture<String>> running = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            Request request = prepare(one);
            running.put(request, send(request, "first"));
            await("method", request, running.get(request));
            release("commit", request);
        }
        running.keySet().forEach(request -> release("method", request));
        for (Map.Entry<Request, CompletableFuture<String>> call : running.entrySet()) {
            checkRow(
                    call.getKey(),
                    call.getValue().exceptionally(Throwable::toString).join());
        }
    }

    /** Checks that a result is not stored with a field that the application has hidden, and that the error says why. */
    void returnHiddenFields() {
        for (String field : List.of("pin", "code")) {
            String error = Http.text(http.call("tasks/SERVICE/PARAM/hidden/" + field));
            if (!error.contains("'" + field + "'") || !error.contains("@XmlTransient")) {
                breaches.add("the hidden field " + field + ": " + error);
            }
        }
    }

    private Request prepare(Case one) throws SQLException {
        String title = UUID.randomUUID().toString();
        long id = switch (one.change()) {
            case INSERT -> 0;
            case UPDATE -> tables.addRow(one.table());
            case PERSIST, REMOVE, NATIVE_INSERT -> tables.addBoard();
        };
        String path = "tasks/%s/%s/%s/%s?id=%s&edit=%s"
                .formatted(one.component(), one.key(), one.result(), title, id, one.change());
        return new Request(one, title, id, path, one.key() == KeyType.TOKEN ? http.token() : title);
    }

    private void checkRow(Request request, String response) throws SQLException {
        List<String> idAndVersion = tables.readAsJson(request.of().table(), request.title());
        if (!response.startsWith("20")
                || idAndVersion.size() != 2
                || !idAndVersion.stream().allMatch(response::contains)) {
            breaches.add(request.of() + ": the rows have " + idAndVersion + ", but the response was " + response);
        }
    }

    /** A duplicate may be told that the first request is in progress. It is then retried, as a client would. */
    private void compare(Committed call, Moment moment, String response) {
        AtomicReference<String> latest = new AtomicReference<>(response);
        if (isInProgress(response)) {
            Eventually.becomesTrue(PATIENCE, () -> {
                latest.set(send(call.request(), "duplicate").join());
                return !isInProgress(latest.get());
            });
        }
        boolean mayBeGone = moment == Moment.AFTER_A_CRASH
                && !isStoredByCommit(call.request().of());
        if (!latest.get().equals(call.response()) && !(mayBeGone && latest.get().contains("answer-gone"))) {
            breaches.add(call.request().of() + ", " + moment + ": got " + latest + " instead of " + call.response());
        }
    }

    private boolean isStoredByCommit(Case one) {
        return !isBehindProvider && one.result().isStoredByCommit();
    }

    private static boolean isInProgress(String response) {
        return response.startsWith("409") && response.contains("in-progress");
    }

    /** Sends a request whose arrival is a stop of the given name, and returns its status and body. */
    private CompletableFuture<String> send(Request request, String name) {
        Map<String, String> headers =
                Map.of("Idempotency-Key", request.key(), "X-Request-Id", name + "-" + request.title());
        return http.callLater(request.path(), headers)
                .thenApply(response -> response.statusCode() + " " + Http.text(response));
    }

    /** Waits until a request has reached a stop, or has got its response instead. */
    private void await(String stop, Request request, CompletableFuture<String> response) {
        CompletableFuture.anyOf(http.callLater("stops/await/" + stop + "-" + request.title()), response)
                .join();
    }

    private void release(String stop, Request request) {
        http.call("stops/release/" + stop + "-" + request.title());
    }
}
