// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.idempotent.it.scenarios.tasks.ends.CallForm;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;
import org.assertj.core.api.SoftAssertions;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs calls while their application stops. Each form of call has one call that ends within the shutdown's wait, and
 * one that outlasts it. A consumer also keeps calling.
 *
 * @param stop the first part of the calls' names
 * @param signals the directory in which the calls report their progress
 */
record StoppedCalls(
        String stop, Http http, List<CallForm> forms, Path signals, CartTables tables, SoftAssertions softly) {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Begins the calls, stops the application, and releases the prompt calls as soon as the shutdown waits for them. */
    void runDuring(Runnable stopping) throws IOException {
        for (CallForm form : forms) {
            begin("held", form, name(form, "prompt"));
            begin("held", form, name(form, "late"));
        }
        begin("repeated", CallForm.OWN_TRANSACTION, nameConsumer());
        http.call("calls/shutdown/" + stop);
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(stopping);
        Eventually.holds(PATIENCE, () -> hasSignal(stop, "waits"));
        for (CallForm form : forms) {
            release(name(form, "prompt"));
        }
        stopped.join();
    }

    private void begin(String route, CallForm form, String name) {
        HttpResponse<byte[]> response = http.call("calls/" + route + "/" + form + "/" + name);
        assertThat(response.statusCode()).as(Http.text(response)).isEqualTo(204);
        Eventually.holds(PATIENCE, () -> hasSignal(name, "held") || hasEnded(name));
        assertThat(signals.resolve(name + ".threw")).doesNotExist();
    }

    /** Ends the remaining calls after an undeployment. Most have ended already, because JPA is closed. */
    void releaseLateCalls() throws IOException {
        for (CallForm form : forms) {
            release(name(form, "late"));
            Eventually.holds(PATIENCE, () -> hasEnded(name(form, "late")));
        }
        release(nameConsumer());
        Eventually.holds(PATIENCE, () -> hasSignal(nameConsumer(), "stopped"));
    }

    /**
     * Checks that no call counts as done without its cart.
     *
     * @param isInnerGuarded whether the library can roll back a transaction that begins inside the method. If not, that
     *     call's caller may get a result, but the call must still have no succeeded record without its cart
     */
    void checkRecords(boolean isInnerGuarded) throws SQLException {
        for (CallForm form : forms) {
            String prompt = name(form, "prompt");
            softly.assertThat(hasSignal(prompt, "returned"))
                    .as(prompt + " has returned")
                    .isTrue();
        }
        for (Map.Entry<String, CallForm> call : listCalls().entrySet()) {
            String name = call.getKey();
            int carts = tables.countCarts(name);
            boolean isGuarded = isInnerGuarded || !name.equals(name(CallForm.INNER_TRANSACTION, "late"));
            if (isGuarded && hasSignal(name, "returned")) {
                softly.assertThat(carts)
                        .as("carts of " + name + ", which has returned")
                        .isOne();
            }
            int records = tables.countSucceededRecords(name);
            if (records > 0 || commitsWithRecord(call.getValue())) {
                softly.assertThat(records).as("succeeded records of " + name).isEqualTo(carts);
            }
        }
    }

    void checkThatLateCallCommitted(CallForm form) throws SQLException {
        String name = name(form, "late");
        softly.assertThat(tables.countCarts(name)).as("carts of " + name).isOne();
    }

    /** A program that ends closes its pool soon after JPA, so a late call may still fail for that reason. */
    void checkThatGuardSpared(CallForm form) {
        String name = name(form, "late");
        if (!hasSignal(name, "returned")) {
            softly.assertThat(signals.resolve(name + ".threw")).content().doesNotContain("has closed JPA");
        }
    }

    /** Retries the calls in the new deployment. A call that has failed may hold its key until its lease expires. */
    void retry() throws SQLException {
        for (Map.Entry<String, CallForm> call : listCalls().entrySet()) {
            if (commitsWithRecord(call.getValue())) {
                String name = call.getKey();
                String path = "calls/now/" + call.getValue() + "/" + name;
                boolean hasSucceeded =
                        Eventually.becomesTrue(PATIENCE, () -> http.call(path).statusCode() == 204);
                softly.assertThat(hasSucceeded)
                        .as("the retry of " + name + " succeeds")
                        .isTrue();
                softly.assertThat(tables.countCarts(name))
                        .as("carts of " + name + " after its retry")
                        .isOne();
            }
        }
    }

    private static boolean commitsWithRecord(CallForm form) {
        return form != CallForm.WITHOUT_KEY && form != CallForm.INNER_TRANSACTION;
    }

    private Map<String, CallForm> listCalls() {
        Map<String, CallForm> calls = new LinkedHashMap<>();
        for (CallForm form : forms) {
            calls.put(name(form, "prompt"), form);
            calls.put(name(form, "late"), form);
        }
        for (int message = 0; hasEnded(nameConsumer() + "-" + message); message++) {
            calls.put(nameConsumer() + "-" + message, CallForm.OWN_TRANSACTION);
        }
        return calls;
    }

    private String name(CallForm form, String timing) {
        return stop + "-" + form + "-" + timing;
    }

    private String nameConsumer() {
        return stop + "-consumer";
    }

    private void release(String name) throws IOException {
        Files.createFile(signals.resolve(name + ".released"));
    }

    private boolean hasEnded(String name) {
        return hasSignal(name, "returned") || hasSignal(name, "threw");
    }

    private boolean hasSignal(String name, String signal) {
        return Files.exists(signals.resolve(name + "." + signal));
    }
}
