// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.idempotent.it.scenarios.logins.Account;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.it.server.WildFlyServer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A task of a managed executor has the caller of its request. A job that a request has scheduled has no caller. */
@Tag("slow")
class TaskCallersIT {
    private static final String REJECTED = "NOT_ALLOWED";
    private static final List<String> TASKS =
            List.of("submitted", "stage", "nested", "submitted-to-scheduler", "asynchronous");
    private static final List<String> JOBS =
            List.of("scheduled", "scheduled-by-task", "task-of-job", "periodic", "thread", "timer");

    private final SoftAssertions softly = new SoftAssertions();

    /** Two callers whom the same source names. */
    private record Pair(String source, Client ann, Client bob) {}

    @Test
    void payara() {
        test(KeptServer.payara());
    }

    @Test
    void wildFly() {
        test(new WildFlyServer("WildFly tasks", "wildfly").withJakartaSecurity());
    }

    private void test(ServerUnderTest server) {
        Deployment war = LoginWars.withBasic(
                Map.of("idempotent.schema", "create"), List.of(TaskResource.class, TaskTimers.class));
        try (server) {
            server.start(Map.of(), List.of(war));
            URI application = server.address(war);
            Client guest = Client.guest(application);
            for (Pair pair : pairs(application)) {
                TASKS.forEach(way -> assertTaskHasItsCaller(way, pair, guest));
                JOBS.forEach(way -> assertJobHasNoCaller(way, pair, guest));
                assertTaskOutlivesItsRequest(pair, guest);
            }
        }
        softly.assertAll();
    }

    private static List<Pair> pairs(URI application) {
        Map<String, Function<Account, Map<String, String>>> sources = Map.of(
                "the server", user -> Login.BASIC.credentials(user, null),
                "a filter", user -> Login.OWN_FILTER.credentials(user, null),
                "a token", user -> Login.bearer(user.password()));
        return sources.entrySet().stream()
                .map(source -> new Pair(
                        source.getKey(),
                        new Client(application, () -> source.getValue().apply(Account.ANN)),
                        new Client(application, () -> source.getValue().apply(Account.BOB))))
                .toList();
    }

    private void assertTaskHasItsCaller(String way, Pair pair, Client guest) {
        String name = way + ", named by " + pair.source();
        for (String firstWay : List.of("direct", way)) {
            String key = LoginCases.newKey();
            String first = run(pair.ann(), firstWay, key);

            softly.assertThat(first).as(name).startsWith("order ");
            softly.assertThat(Stream.of(pair.ann(), pair.bob(), guest).map(client -> run(client, way, key)))
                    .as(name + ", after " + firstWay)
                    .containsExactly(first, REJECTED, REJECTED);
            softly.assertThat(run(pair.ann(), "direct", key)).as(name).isEqualTo(first);
        }
    }

    private void assertJobHasNoCaller(String way, Pair pair, Client guest) {
        String name = way + ", named by " + pair.source();
        String key = LoginCases.newKey();
        String ofAnn = run(pair.ann(), "direct", key);
        String keyOfJob = LoginCases.newKey();
        String ofJob = run(pair.bob(), way, keyOfJob);

        softly.assertThat(List.of(ofAnn, ofJob)).as(name).allMatch(result -> result.startsWith("order "));
        softly.assertThat(List.of(run(pair.bob(), way, key), run(guest, way, key)))
                .as(name + ": a job may finish any user's call")
                .containsOnly(ofAnn);
        softly.assertThat(run(pair.ann(), "direct", keyOfJob))
                .as(name + ": a job's result goes to every user")
                .isEqualTo(ofJob);
    }

    private void assertTaskOutlivesItsRequest(Pair pair, Client guest) {
        String key = LoginCases.newKey();
        String first = run(pair.ann(), "direct", key);

        softly.assertThat(Stream.of(pair.ann(), pair.bob(), guest)
                        .map(client -> runLater(client, "accepted-with-body", key)))
                .as("after the request, named by " + pair.source())
                .containsExactly(first, REJECTED, REJECTED);
        softly.assertThat(runLater(guest, "accepted", key))
                .as("a webhook that has responded with a status")
                .isEqualTo(first);
    }

    private static String run(Client client, String way, String key) {
        return client.post("tasks/now/" + way, key).body();
    }

    private static String runLater(Client client, String path, String key) {
        client.post("tasks/" + path, key);
        return client.post("tasks/continued", key).body();
    }
}
