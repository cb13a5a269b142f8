// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

import jakarta.json.JsonObject;

import static io.idempotent.jaxrs.golden.GoldenFiles.JSON;
import static io.idempotent.jaxrs.golden.Request.post;

/**
 * Has today's response to each request for which a release without {@code idempotent.defaults} has recorded an unsafe
 * one. Such a release rebuilt a response behind an opaque provider without comparing it, and let another payload use
 * the child key of a failed attempt. None of these requests repeats a call that has succeeded.
 */
final class ResponsesWithoutALevel {
    private static final JsonObject ANSWER_GONE =
            JSON.createObjectBuilder().add("runs", 0).add("status", 409).build();
    private static final JsonObject KEY_REUSED = createText(0, "rejected with KeyReusedException");

    private static final Set<Request> BEHIND_AN_OPAQUE_FILTER = Set.of(
            fromAnotherUser("accounts/entity?key=sent"),
            fromAnotherUser("accounts/declined?key=sent"),
            fromAnotherGuest("accounts/entity?key=anonymous"),
            post("accounts/entity?key=unsent").withHeader("X-Attempt", "2"));

    private static final Map<Request, JsonObject> AFTER_A_USED_CHILD_KEY = Map.of(
            post("office/child?amount=500"),
            KEY_REUSED,
            post("office/child"),
            createText(1, "returned f2cbee8e048f399c9b5e1a25ccf2f4e0"),
            post("archive/used-child?amount=500"),
            KEY_REUSED,
            post("archive/new-child?amount=500"),
            createText(1, "returned 6e9922db9957629b1ab1639c2fbb7a39"));

    private ResponsesWithoutALevel() {}

    /** Returns today's response, or empty if it is the recorded one. */
    static Optional<JsonObject> find(Request request, Store store) {
        if (BEHIND_AN_OPAQUE_FILTER.contains(request)) {
            return Optional.of(ANSWER_GONE);
        }
        // Only a database remembers the child keys of a failed attempt.
        return store == Store.REDIS ? Optional.empty() : Optional.ofNullable(AFTER_A_USED_CHILD_KEY.get(request));
    }

    private static Request fromAnotherUser(String path) {
        return post(path).withHeader("X-Attempt", "3").withHeader("X-User", "bob");
    }

    private static Request fromAnotherGuest(String path) {
        return fromAnotherUser(path).withHeader("X-User", "").withHeader("X-Device", "other");
    }

    private static JsonObject createText(int runs, String body) {
        return JSON.createObjectBuilder()
                .add("runs", runs)
                .add("status", 200)
                .add("Content-Type", "text/plain;charset=UTF-8")
                .add("body", body)
                .build();
    }
}
