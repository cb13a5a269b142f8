// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.guarantee.Histories.Mappers;
import io.idempotent.it.scenarios.callers.Rollback;
import io.idempotent.it.scenarios.callers.Route;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Covering;
import io.idempotent.testing.RedisProcess;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the guarantee in several deployments on one server. {@code -Dguarantee.pool} and {@code -Dguarantee.only} take
 * regular expressions for deployments and cases. {@code -Dguarantee.seed} chooses other samples, orders and faults.
 */
final class GuaranteeRun {
    /** In place of a number of cases: every pair of values, or with {@code -Dsoak} every case. */
    static final int ALL = Integer.MAX_VALUE;

    private static final Predicate<String> POOL = chosen("guarantee.pool");
    private static final Predicate<String> ONLY = chosen("guarantee.only");
    private static final long SEED = Long.getLong("guarantee.seed", 1);
    private static final String READY = "api/callers/rows/none";

    /** Different callers run at the same time. */
    private static final int SENDERS = 4;

    private static final int FEW = 20;

    private final ServerProcess server;
    private final List<ServerLimit> limits;
    private final Random random = new Random(SEED);
    private final Random randomOfRollbacks = new Random(SEED);
    private final Map<Deployment, Check> checks = new LinkedHashMap<>();
    private final List<CommitBreaks> proxies = new ArrayList<>();
    private int cases;
    private boolean checksDefaults;

    private interface Check {
        List<String> breaches(Http http) throws Exception;
    }

    GuaranteeRun(ServerProcess server, ServerLimit... limits) {
        this.server = server;
        this.limits = List.of(limits);
    }

    private static Predicate<String> chosen(String property) {
        return Pattern.compile(System.getProperty(property, "")).asPredicate();
    }

    /**
     * Adds a WAR in which at most so many routes are checked. The first WAR with XA checks as many rollbacks.
     * The others check a few.
     */
    void addRoutes(Pool pool, boolean inAutoCommit, int most, Mappers mappers) throws IOException {
        if (POOL.test(pool.name())) {
            Optional<XaBranches> branches = most == ALL ? XaBranches.on(pool) : Optional.empty();
            CommitBreaks breaks = new CommitBreaks(pool);
            proxies.add(breaks);
            GuaranteeWar builder = new GuaranteeWar(server, breaks.proxied());
            branches.ifPresent(found -> builder.withSecondPool(server, found.second()));
            Deployment war = builder.withCallers(mappers)
                    .with(Map.of("idempotent.sql.auto-commit-reservation", String.valueOf(inAutoCommit)))
                    .write(pool.name(), READY);
            int rollbacks = pool.isXa() && !checksDefaults ? most : FEW;
            Check routes = both(
                    http -> routes(http, pool.isXa(), branches, most), http -> rollbacks(http, mappers, rollbacks));
            checks.put(war, both(pool.isXa() ? withDefaults(routes) : routes, http -> brokenCommits(http, breaks)));
        }
    }

    /** Adds the routes of a program that was built with its runtime and its pool. */
    void addRoutes(int most) {
        Check routes =
                both(http -> routes(http, false, Optional.empty(), most), http -> rollbacks(http, Mappers.NONE, FEW));
        checks.put(Applications.program().scenarios(), withDefaults(routes));
    }

    /** Once for each server is enough. */
    private Check withDefaults(Check routes) {
        if (checksDefaults) {
            return routes;
        }
        checksDefaults = true;
        return both(routes, http -> new DefaultRules(http).breaches(!limits.contains(ServerLimit.NO_EJBS)));
    }

    private static Check both(Check first, Check second) {
        return http -> {
            List<String> breaches = new ArrayList<>(first.breaches(http));
            breaches.addAll(second.breaches(http));
            return breaches;
        };
    }

    void addCombinations(Pool pool, boolean usesRedis, RedisProcess redis) throws IOException {
        if (POOL.test(pool.name())) {
            GeneratedShop shop = new GeneratedShop(usesRedis);
            Deployment war = new GuaranteeWar(server, pool).with(shop, redis).write(pool.name(), "api/combinations");
            checks.put(war, http -> shop.check(http::get, server::log));
            cases += shop.size();
        }
    }

    void assertNoBreach(Map<String, String> environment) throws Exception {
        long begin = System.nanoTime();
        List<String> breaches = new ArrayList<>();
        try (server) {
            server.start(environment, List.copyOf(checks.keySet()));
            for (var check : checks.entrySet()) {
                check.getValue()
                        .breaches(new Http(server.address(check.getKey())))
                        .forEach(breach -> breaches.add(check.getKey().name() + " " + breach));
            }
        } finally {
            proxies.forEach(CommitBreaks::close);
        }
        System.out.println(server.description().name() + ": " + cases + " cases in "
                + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " seconds");
        assertThat(cases).isPositive();
        assertThat(breaches)
                .withFailMessage(() -> breaches.size() + " of " + cases + " cases fail. " + server.likelyCause() + "\n"
                        + String.join("\n", breaches))
                .isEmpty();
    }

    private List<String> brokenCommits(Http http, CommitBreaks breaks) {
        List<CommitBreaks.Case> chosen =
                CommitBreaks.cases().stream().filter(it -> ONLY.test(it.name())).toList();
        cases += chosen.size();
        return breaks.breaches(http, chosen, losesCommits(breaks));
    }

    private boolean losesCommits(CommitBreaks breaks) {
        return limits.contains(ServerLimit.LOSES_COMMITS)
                && breaks.proxied().url().startsWith("jdbc:mariadb:");
    }

    private static <T> List<T> sample(List<T> shuffled, int most, Function<T, List<?>> pairs) {
        return most == ALL
                ? Covering.sample(shuffled, pairs)
                : shuffled.stream().limit(most).toList();
    }

    private List<String> rollbacks(Http http, Mappers mappers, int most) throws Exception {
        List<Rollback> rollbacks = new ArrayList<>(Rollback.all());
        rollbacks.removeIf(rollback ->
                !ONLY.test(rollback.toString()) || (rollback.needsEjbs() && limits.contains(ServerLimit.NO_EJBS)));
        Collections.shuffle(rollbacks, randomOfRollbacks);
        List<Rollback> sample = sample(rollbacks, most, it -> Covering.pairs(it.endpoint(), it.callee(), it.ending()));
        cases += sample.size();
        return new Histories(http, mappers).breaches(sample);
    }

    private List<String> routes(Http http, boolean isXa, Optional<XaBranches> branches, int most) throws Exception {
        // The first request creates the business table.
        http.get("callers/rows/none");
        List<Route> routes = new ArrayList<>(Route.all());
        routes.removeIf(
                route -> !ONLY.test(route.toString()) || limits.stream().anyMatch(it -> it.forbids(route, isXa)));
        Collections.shuffle(routes, random);
        ExecutorService senders = Executors.newFixedThreadPool(SENDERS);
        try {
            Map<Route, Future<List<String>>> results = new LinkedHashMap<>();
            sample(routes, most, it -> Covering.pairs(it.caller(), it.call(), it.writes()))
                    .forEach(route ->
                            results.put(route, senders.submit(new RoutedEvent(http, route, branches, random)::check)));
            cases += results.size();
            List<String> breaches = new ArrayList<>();
            for (Route route : results.keySet()) {
                List<String> found = new ArrayList<>(results.get(route).get());
                found.removeIf(breach -> limits.stream().anyMatch(it -> it.explains(route, breach)));
                if (!found.isEmpty()) {
                    breaches.add(route + " " + found);
                }
            }
            if (routes.stream().anyMatch(route -> route.isJoinedVoidCall() && route.has(Route.Call.CLAIMED))) {
                branches.ifPresent(found -> breaches.addAll(found.breaches()));
            }
            return breaches;
        } finally {
            senders.shutdownNow();
        }
    }
}
