// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ordinary;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.idempotent.it.hidden.HiddenFieldCases.Client;
import io.idempotent.it.hidden.Wire;

/** Sends a request and its retries in every combination. Each request has a new trace id, signature and address. */
public final class OrdinaryCases {
    /** The settings that the application needs, so that every node accepts the tokens of all callers. */
    public static final Map<String, String> SETTINGS = Map.of(
            "idempotent.http.allow-anonymous", "true",
            "idempotent.http.token.per-minute", "100000",
            "idempotent.http.token.keys", "a:" + "A".repeat(44));

    private static final String GONE = "answer-gone";

    private final Client client;
    private final Supplier<String> log;

    public enum Key {
        HEADER,
        OPTIONAL_HEADER,
        TOKEN,
        EXPRESSION,
        ALLOWING_EXPRESSION
    }

    public enum Filter {
        NONE,
        CORS,
        DECLARED_CORS,
        ACCESS_LOG,
        BODY_LOG,
        GZIP,
        ENVELOPE
    }

    /** Describes one first request. The name of its method ends with {@code returns}, and an empty user is anonymous. */
    public record Case(Key key, Filter filter, String returns, ResponseKind kind, String user) {
        public boolean sharesKey() {
            return key == Key.EXPRESSION || key == Key.ALLOWING_EXPRESSION;
        }

        /** Returns whether its retries may be rejected, because its method lacks {@code anonymous = ALLOW}. */
        public boolean demandsAllow() {
            return key == Key.EXPRESSION && user.isEmpty();
        }
    }

    /** Holds the key and the response of a first request. */
    public record Sent(Case of, String key, String response) {}

    /** Tests one node, whose log the supplier returns. */
    public OrdinaryCases(Client client, Supplier<String> log) {
        this.client = client;
        this.log = log;
    }

    /** Returns every case that needs no JAXB for a step of 1, and a sample for a larger step. */
    public static List<Case> cases(int step) {
        return cases(step, one -> !one.kind().isXml());
    }

    /** Returns the cases that need JAXB, which cannot write the envelope's map. */
    public static List<Case> xmlCases(int step) {
        return cases(step, one -> one.kind().isXml() && one.filter() != Filter.ENVELOPE);
    }

    private static List<Case> cases(int step, Predicate<Case> isChosen) {
        List<Case> all = new ArrayList<>();
        for (Key key : Key.values()) {
            for (Filter filter : Filter.values()) {
                for (String user : List.of("", "ann")) {
                    for (ResponseKind kind : ResponseKind.values()) {
                        all.add(new Case(key, filter, "Response", kind, user));
                    }
                    all.add(new Case(key, filter, "Wrapper", ResponseKind.GENERIC_WRAPPER, user));
                    all.add(new Case(key, filter, "Map", ResponseKind.MAP_OF_OBJECTS, user));
                }
            }
        }
        // An error releases a token, so that the corrected form can be sent with it.
        all.removeIf(one -> one.key() == Key.TOKEN && one.kind() == ResponseKind.CLIENT_ERROR);
        all.removeIf(isChosen.negate());
        return IntStream.range(0, all.size())
                .filter(i -> i % step == 0)
                .mapToObj(all::get)
                .toList();
    }

    /** Sends the first request of a case. */
    public Sent first(Case one) {
        String key = one.key() == Key.TOKEN
                ? Wire.body(client.post("idempotent/token", client.login(one.user()))
                                .join())
                        .replaceAll(".*\"token\":\"([^\"]+)\".*", "$1")
                : UUID.randomUUID().toString();
        String response = seen(send(one, key, one.user()));
        if (!response.matches(one.kind() == ResponseKind.CLIENT_ERROR ? "(?s)422 .*" : "(?s)(20.|303) .*")) {
            throw new IllegalStateException(one + ": the first request got " + response);
        }
        return new Sent(one, key, response);
    }

    /** Retries a request, and returns a line for each way in which the response is not the expected replay. */
    public List<String> breaches(Sent first) {
        Case one = first.of();
        HttpResponse<byte[]> retry = send(one, first.key(), one.user());
        if (one.demandsAllow() && seen(retry).equals(GONE)) {
            return isAllowAdvised(one) ? List.of() : List.of(one + ": no warning advises anonymous = ALLOW");
        }
        List<String> breaches = new ArrayList<>(differences(first, retry));
        // Only a declared filter may give a replay a header with another value than the first response had.
        List<String> ownToken =
                one.filter() == Filter.DECLARED_CORS ? retry.request().headers().allValues("traceparent") : List.of();
        if (breaches.isEmpty()
                && !retry.headers().allValues(OrdinaryFilters.PER_REQUEST).equals(ownToken)) {
            breaches.add(one + ": the retry has the tokens " + retry.headers().allValues(OrdinaryFilters.PER_REQUEST));
        }
        return breaches;
    }

    /** Retries a request, and returns the response in the form of {@link Sent#response}. */
    public String retry(Sent first) {
        return seen(send(first.of(), first.key(), first.of().user()));
    }

    /** Retries a request, and returns a line unless the retry gets the first status and body. */
    public List<String> differences(Sent first) {
        return differences(first, send(first.of(), first.key(), first.of().user()));
    }

    private static List<String> differences(Sent first, HttpResponse<byte[]> retry) {
        return seen(retry).equals(first.response())
                        && retry.headers().firstValue("Idempotent-Replayed").isPresent()
                ? List.of()
                : List.of(first.of() + ": got " + seen(retry) + " instead of a replay of " + first.response());
    }

    /** Sends another user's duplicate, and returns a line unless it is rejected or gets only a status. */
    public List<String> leaks(Sent first, String user) {
        HttpResponse<byte[]> duplicate = send(first.of(), first.key(), user);
        boolean hasOnlyStatus = first.response().matches("\\d+ \\[] ");
        String expected = hasOnlyStatus ? first.response() : "not-allowed";
        return seen(duplicate).equals(expected)
                ? List.of()
                : List.of(first.of() + ": " + user + " got " + seen(duplicate));
    }

    /** A server can write its log after it has responded. */
    private boolean isAllowAdvised(Case one) {
        String filter = one.filter().name().replace("_", "");
        String warning = "(?i).*IDEMPOTENT-482 .*#" + filter + one.returns() + "\\b.*set anonymous = ALLOW.*";
        Predicate<String> hasWarning =
                all -> all.lines().anyMatch(line -> line.contains("IDEMPOTENT-482") && line.matches(warning));
        return hasWarning.test(repeat(log, hasWarning, Duration.ofSeconds(5)));
    }

    /** The client can have its response before the record has it, so a request in progress is sent again. */
    private HttpResponse<byte[]> send(Case one, String key, String user) {
        Map<String, String> headers = new HashMap<>(client.login(user));
        headers.putAll(Wire.newHeaders());
        headers.put(Purchases.KEY, key);
        String path = "purchases/" + one.key() + "/" + one.filter() + "/" + one.returns() + "/" + one.kind();
        return repeat(
                () -> client.post(path, headers).join(),
                response -> !seen(response).equals("in-progress"),
                Duration.ofSeconds(20));
    }

    private static <T> T repeat(Supplier<T> step, Predicate<T> isDone, Duration limit) {
        Instant until = Instant.now().plus(limit);
        T last;
        do {
            last = step.get();
        } while (!isDone.test(last) && Instant.now().isBefore(until));
        return last;
    }

    /** Returns the code of a rejection, or status, location and body. */
    private static String seen(HttpResponse<byte[]> response) {
        return response.statusCode() == 409 || response.statusCode() == 403
                ? Wire.body(response).replaceAll("(?s).*\"code\":\"([a-z-]+)\".*", "$1")
                : response.statusCode() + " " + response.headers().allValues("Location") + " " + Wire.body(response);
    }
}
