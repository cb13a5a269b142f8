// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import io.idempotent.it.server.Http;
import org.assertj.core.api.SoftAssertions;

/** Checks what the default rules for rollbacks and waiting need from a server: its transactions, its EJBs and its threads. */
final class DefaultRules {
    private static final int MOST_WAITING_PLATFORM_THREADS = 64;
    private static final int MOST_WAITING_VIRTUAL_THREADS = 1000;
    private static final int SURPLUS = 4;

    private final Http http;
    private final SoftAssertions softly = new SoftAssertions();

    DefaultRules(Http http) {
        this.http = http;
    }

    List<String> breaches(boolean hasEjbs) throws InterruptedException {
        call("alone/cdi", "checked", false);
        callThatFailsTheCommit("cdi");
        requests("defaults");
        if (hasEjbs) {
            call("alone/ejb", "checked", false);
            call("alone/ejb", "annotated", true);
            call("alone/ejb", "inherited", true);
            call("alone/ejb", "not-inherited", false);
            call("alone/ejb", "described", true);
            call("alone/ejb", "listed", false);
            call("alone/ejb", "stored", true);
            callThatFailsTheCommit("ejb");
            requests("defaults-ejb");
            request("defaults-ejb/request/annotated", 500, true);
        }
        flood();
        return softly.errorsCollected().stream().map(Throwable::toString).toList();
    }

    private void call(String route, String ending, boolean commits) {
        String event = UUID.randomUUID().toString();
        String path = "defaults/" + route + "/" + ending + "/" + event;
        softly.assertThat(Http.text(http.call(path))).as(path).isEqualTo(ending);
        softly.assertThat(rows(event)).as(path).isEqualTo(commits ? 1 : 0);
        boolean isRejected = commits && !ending.equals("stored");
        softly.assertThat(Http.text(http.call(path))).as("retry of " + path).isEqualTo(isRejected ? "FAILED" : ending);
        softly.assertThat(rows(event)).as("retry of " + path).isEqualTo(commits ? 1 : 0);
    }

    /** The caller catches the exception, so only its commit can report that nothing is done. */
    private void callThatFailsTheCommit(String desk) {
        String event = UUID.randomUUID().toString();
        String path = "defaults/joined/" + desk + "/checked/" + event;
        for (String which : List.of(path, "retry of " + path)) {
            softly.assertThat(http.call(path).statusCode()).as(which).isIn(500, 503);
            softly.assertThat(rows(event)).as(which).isZero();
        }
    }

    private void requests(String resource) {
        request(resource + "/request/checked", 500, false);
        request(resource + "/request/503", 503, false);
        request(resource + "/request/404", 404, true);
    }

    private void request(String path, int status, boolean commits) {
        for (String header : List.of("Idempotency-Key", "X-No-Key")) {
            String event = UUID.randomUUID().toString();
            softly.assertThat(
                            http.call(path + "/" + event, Map.of(header, event)).statusCode())
                    .as(path + " " + header)
                    .isEqualTo(status);
            softly.assertThat(rows(event)).as(path + " " + header).isEqualTo(commits ? 1 : 0);
        }
    }

    /** Only another request ends the first one, so the waiting duplicates must leave a thread for it. */
    private void flood() throws InterruptedException {
        Map<String, String> key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
        var first = http.callLater("defaults/held", key);
        boolean isVirtual = http.get("defaults/entered").equals("virtual");
        int mostWaiting = isVirtual ? MOST_WAITING_VIRTUAL_THREADS : MOST_WAITING_PLATFORM_THREADS;
        CountDownLatch rejected = new CountDownLatch(SURPLUS);
        var duplicates = Stream.generate(() ->
                        http.callLater("defaults/held", key).whenComplete((response, failure) -> rejected.countDown()))
                .limit(mostWaiting + SURPLUS)
                .toList();
        rejected.await();
        http.call("defaults/release");
        softly.assertThat(Http.text(first.join())).as("released").isEqualTo("true");
        softly.assertThat(duplicates.stream().map(duplicate -> duplicate.join().statusCode()))
                .containsOnly(200, 409);
    }

    private long rows(String event) {
        return http.get("callers/rows/" + event).lines().count();
    }
}
