// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

import io.idempotent.it.scenarios.callers.Route;
import io.idempotent.it.scenarios.callers.Route.Caller;
import io.idempotent.it.scenarios.callers.Route.Fault;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.guarantee.GuaranteeCheck;
import io.idempotent.testing.guarantee.GuaranteeCheck.Reply;

/** An event on one {@link Route}. Its first deliveries have one fault each, and the later ones have none. */
final class RoutedEvent implements GuaranteeCheck.Subject {
    private static final Duration MOST_BUSY = Duration.ofSeconds(30);

    private final Http http;
    private final Route route;
    private final Optional<XaBranches> branches;
    private final String id = UUID.randomUUID().toString();
    private final Deque<Fault> faults = new ArrayDeque<>();
    private final Map<String, Integer> callersRows = new LinkedHashMap<>();
    private final List<String> breaches = new ArrayList<>();
    private int deliveries;
    private String lastReport = "";

    RoutedEvent(Http http, Route route, Optional<XaBranches> branches, Random random) {
        this.branches = branches;
        this.http = http;
        this.route = route;
        // The number of a delivery decides whether caller and call flush their entities.
        this.deliveries = random.nextInt(4);
        if (route.books()) {
            faults.add(Fault.CAUGHT_EXCEPTION);
            faults.add(route.booksInTransaction() && random.nextBoolean() ? Fault.FAILED_COMMIT : Fault.EXCEPTION);
        }
        if (!route.has(Caller.AFTER_FAILURE)) {
            faults.add(Fault.CALLER_ROLLS_BACK);
        }
    }

    /** Applies the oracle, and checks that the writes of each caller have ended with its transaction. */
    List<String> check() {
        if (branches.isPresent()) {
            XaBranches.faultsOf(route).forEach(this::stage);
        }
        GuaranteeCheck.check(this).ifPresent(breach -> breaches.add(breach + " after " + lastReport));
        if (!faults.isEmpty()) {
            breaches.add("never staged " + faults);
        }
        List<String> rows = table();
        callersRows.forEach((item, expected) -> {
            int found = Collections.frequency(rows, item);
            if (found != expected) {
                breaches.add((found > expected ? "SURPLUS " : "MISSING ") + item.replaceFirst(".*:", ""));
            }
        });
        return breaches.stream().distinct().toList();
    }

    /** Delivers a fault before the oracle begins, because the oracle gives up after a few failures. */
    private void stage(Fault fault) {
        faults.addFirst(fault);
        Eventually.holds(MOST_BUSY, () -> deliver() != Reply.BUSY);
        if (faults.remove(fault)) {
            breaches.add("never staged " + fault + " after " + lastReport);
        }
    }

    @Override
    public Reply deliver() {
        Fault fault = Objects.requireNonNullElse(faults.peek(), Fault.NONE);
        String order = route + "/" + fault + "/" + id + "/" + ++deliveries;
        boolean hasRival = fault == Fault.CAUGHT_DEADLOCK || fault == Fault.CALLER_CATCHES_DEADLOCK;
        List<String> report = hasRival ? branches.orElseThrow().withRival(id, () -> send(order)) : send(order);
        boolean hasCommitted = report.contains("committed");
        lines(report, "wrote ").forEach(item -> callersRows.put(item, hasCommitted ? 1 : 0));
        lines(report, "booked ").forEach(item -> callersRows.put(item, 1));
        List<String> failures = lines(report, "failed ");
        lastReport = fault + " " + failures;
        if (!lines(report, "wrote ").isEmpty() && !hasCommitted && !report.contains("rolled back")) {
            breaches.add("the caller's transaction never ended after " + lastReport);
        }
        if (hasFailed(report, "further:")) {
            breaches.add("the further call failed after " + lastReport);
        }
        if (report.contains("staged")) {
            faults.remove();
            if (hasRival && (!report.contains("deadlock") || hasCommitted || failures.isEmpty())) {
                breaches.add("no deadlock, or an unnoticed one: " + report);
            }
            if (fault == Fault.SAVEPOINT && !hasCommitted) {
                breaches.add("the caller could not commit after " + lastReport);
            }
            if (fault == Fault.CALLER_ROLLS_BACK && hasFailed(report, "call:")) {
                breaches.add("failed without a fault: " + failures);
            }
            if (fault == Fault.CAUGHT_EXCEPTION && !hasCommitted && survivesItsCall()) {
                breaches.add("the caller could not commit after " + lastReport);
            }
        } else if (failures.stream().anyMatch(RoutedEvent::isBusy)) {
            return Reply.BUSY;
        } else if (!failures.isEmpty()) {
            breaches.add("failed without a fault: " + failures);
        }
        return failures.isEmpty() ? Reply.ACKNOWLEDGED : Reply.FAILED;
    }

    private boolean survivesItsCall() {
        return !route.joins() && !route.hasIdempotentCaller() && !route.has(Caller.AFTER_FAILURE);
    }

    private static boolean hasFailed(List<String> report, String role) {
        return lines(report, "failed " + role).stream().anyMatch(failure -> !isBusy(failure));
    }

    private static boolean isBusy(String failure) {
        return failure.contains("OperationInProgressException") || failure.equals("with 409");
    }

    private List<String> send(String order) {
        String path = switch (route.caller()) {
            case TRANSACTIONAL_RESOURCE -> "/transactional";
            case IDEMPOTENT_RESOURCE -> "/idempotent";
            default -> "";
        };
        HttpResponse<byte[]> response = http.call("callers" + path, Map.of("X-Order", order, "Idempotency-Key", id));
        String report = path.isEmpty() ? Http.text(response) : http.get("callers/reports/" + order);
        int status = response.statusCode();
        return (status == 200 ? report : report + "\nfailed with " + status)
                .lines()
                .toList();
    }

    private static List<String> lines(List<String> report, String prefix) {
        return report.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    @Override
    public void timePasses() {
        // No fault of a route leaves a lease to expire.
    }

    @Override
    public boolean isValid() {
        return true;
    }

    @Override
    public List<Long> rows() {
        List<String> table = table();
        List<Long> rows = new ArrayList<>();
        if (route.books()) {
            rows.add(table.stream().filter(id::equals).count());
        }
        if (route.hasIdempotentCaller()) {
            rows.add(table.stream().filter(item -> item.endsWith(":before")).count());
        }
        return rows;
    }

    private List<String> table() {
        return http.get("callers/rows/" + id).lines().toList();
    }
}
