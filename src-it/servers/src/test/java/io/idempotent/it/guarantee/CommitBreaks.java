// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import io.idempotent.it.scenarios.callers.Route;
import io.idempotent.it.scenarios.callers.Route.Call;
import io.idempotent.it.scenarios.callers.Route.Caller;
import io.idempotent.it.scenarios.callers.Route.Writes;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.Pool;
import io.idempotent.testing.BrokenCommits;
import io.idempotent.testing.BrokenCommits.Loss;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.FaultProxy;

/**
 * Breaks the connection of a {@link Pool} at the commit of an event. The sender must get no success for a lost commit,
 * and its retries must book the event once. The cases run one at a time, because a pool may hand a broken connection out again.
 */
final class CommitBreaks implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final BrokenCommits commits = new BrokenCommits();
    private final Pool pool;
    private final FaultProxy proxy;

    /**
     * One way to deliver an event.
     *
     * @param isChecked whether the library still has control after the commit
     * @param delivery returns whether the event was acknowledged
     */
    record Case(String name, boolean isChecked, BiPredicate<Http, String> delivery) {}

    CommitBreaks(Pool pool) {
        this.pool = pool;
        this.proxy = FaultProxy.before(pool.url(), commits);
    }

    /** Returns the pool that the server must use. */
    Pool proxied() {
        return new Pool(pool.name(), proxy.url(pool.url()), pool.isXa(), pool.isOfServer());
    }

    static List<Case> cases() {
        Stream<Case> calls = Stream.of(Call.values())
                .map(call -> new Route(Caller.RESOURCE, call, Writes.CLOSED_CONNECTION))
                .filter(Route::booksInTransaction)
                .map(route -> ofRoute(route, !route.needsEjbs()));
        return Stream.concat(
                        calls,
                        Stream.of(
                                ofRoute(new Route(Caller.BEAN, Call.REQUIRED, Writes.JPA), false),
                                ofRoute(new Route(Caller.IDEMPOTENT_BEAN, Call.CLAIMED, Writes.JPA), true),
                                ofRequest("defaults/request"),
                                ofRequest("defaults-ejb/request"),
                                ofRequest("defaults-ejb/claimed")))
                .toList();
    }

    private static Case ofRoute(Route route, boolean isChecked) {
        return new Case("BROKEN_COMMIT/" + route, isChecked, (http, event) -> {
            String report = Http.text(http.call("callers", Map.of("X-Order", route + "/NONE/" + event + "/1")));
            // A caller without a transaction has its success once the call returns, even if its next write fails.
            boolean hasReturned = route.has(Caller.RESOURCE)
                    ? report.contains(":before")
                    : report.contains("further") && !report.contains("failed caller:");
            return hasReturned && !report.contains("failed call:");
        });
    }

    private static Case ofRequest(String path) {
        return new Case(
                "BROKEN_COMMIT/" + path,
                true,
                (http, event) -> http.call(path + "/200/" + event, Map.of("Idempotency-Key", event))
                                .statusCode()
                        == 200);
    }

    /** If {@code losesCommits}, the cases that the library cannot check must show the loss of which it warns. */
    List<String> breaches(Http http, List<Case> cases, boolean losesCommits) {
        List<String> breaches = new ArrayList<>();
        for (Case tried : cases) {
            for (Loss loss : List.of(Loss.COMMIT, Loss.REPLY)) {
                String event = UUID.randomUUID().toString();
                // The business row has the event beside a random id. The caller's own rows have a suffix.
                commits.breakAfter("%1$s.{1,6}%2$s(?!:)|%2$s.{1,6}%1$s".formatted("[0-9a-f-]{36}", event), loss);
                boolean isAcknowledged = Eventually.becomesTrue(LIMIT, () -> {
                    expireLeases();
                    return tried.delivery().test(http, event);
                });
                boolean isBroken = commits.restore();
                long rows = XaBranches.number(pool, "SELECT COUNT(*) FROM posting WHERE item = '" + event + "'");
                boolean isLost = losesCommits && !tried.isChecked() && loss == Loss.COMMIT;
                if (!isBroken || !isAcknowledged || rows != (isLost ? 0 : 1)) {
                    breaches.add("%s/%s broken: %s, acknowledged: %s, rows: %d"
                            .formatted(tried.name(), loss, isBroken, isAcknowledged, rows));
                }
                if (!isAcknowledged) {
                    // The pool does not recover, so each further case would only wait.
                    return breaches;
                }
            }
        }
        return breaches;
    }

    /** A key stays locked for its lease if the server does not report the end of the failed transaction. */
    private void expireLeases() {
        XaBranches.execute(pool, "UPDATE idempotency_reservation SET lease_until = 0 WHERE state = 'P'");
    }

    @Override
    public void close() {
        proxy.close();
    }
}
