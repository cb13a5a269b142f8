// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.shutdown;

import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.idempotent.it.archive.ShopWar;
import io.idempotent.it.archive.shop.HeldEjbResource;
import io.idempotent.it.scenarios.Database;
import io.idempotent.it.scenarios.HeldResource;
import io.idempotent.it.scenarios.HeldWork;
import io.idempotent.it.scenarios.Receipt;
import io.idempotent.it.scenarios.Tester;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Eventually;
import org.assertj.core.api.SoftAssertions;

import static org.assertj.core.api.Assertions.assertThat;

/** One request of each kind in {@link HeldResource}, and a duplicate that waits. They run while their application stops. */
public final class HeldRequests {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String DUPLICATE = "duplicate";

    /** So many polls of a gate take a second, in which a server that does not wait would stop. */
    private static final int POLLS = 5;

    private final Connection database;
    private final ServerProcess server;
    private final Deployment application;
    private final String round;
    private final boolean keepsConnections;
    private final List<String> kinds =
            new ArrayList<>(List.of("header", "token", "expression", "stage", "filtered", "service"));
    private final Map<String, CompletableFuture<HttpResponse<byte[]>>> responses = new LinkedHashMap<>();
    private final String token;
    private final long earlierWaits;

    /** How the application stops. */
    public enum Stop {
        SIGTERM,
        UNDEPLOY
    }

    /** Sends the requests, and returns when all of them are held. */
    public HeldRequests(Connection database, ServerProcess server, Deployment application, Stop stop) {
        this.database = database;
        this.server = server;
        this.application = application;
        this.round = stop.name();
        this.keepsConnections = stop == Stop.UNDEPLOY || !server.closesConnectionsAtSigterm();
        this.earlierWaits = sequence("WAITS");
        Http http = new Http(server.address(application));
        this.token = http.token();
        if (server instanceof DroppingServer) {
            kinds.add("ejb");
        }
        kinds.forEach(kind -> responses.put(kind, http.callLater(path(kind), headers(kind))));
        awaitArrivals(http);
        Map<String, String> duplicate = new HashMap<>(headers("header"));
        duplicate.put("X-Duplicate", "true");
        responses.put(DUPLICATE, http.callLater(path("header"), duplicate));
        awaitArrivals(http);
    }

    public static void createSchema(Connection database) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.execute("""
                    CREATE SCHEMA held;
                    CREATE TABLE held.gate (name VARCHAR(50));
                    CREATE TABLE held.booking (name VARCHAR(50), id VARCHAR(36));
                    CREATE SEQUENCE held.polls;
                    CREATE SEQUENCE held.waits""");
        }
    }

    public static ShopWar addTo(ShopWar war) {
        return war.with(HeldResource.class, HeldEjbResource.class, HeldWork.class, Receipt.class, Database.class)
                .with(HeldResource.class.getDeclaredClasses())
                .with(Tester.class.getNestMembers());
    }

    private void awaitArrivals(Http http) {
        await("the requests arrive", () -> {
            responses.forEach((kind, response) -> assertThat(response.isDone())
                    .withFailMessage(() -> kind + " has ended early: " + describe(response))
                    .isFalse());
            return Integer.parseInt(http.get("held")) == responses.size();
        });
    }

    /** Returns when the library waits for the requests, or the server waits for them by itself. */
    public void awaitShutdown() {
        await(
                "the shutdown waits",
                () -> sequence("WAITS") > earlierWaits
                        || (server instanceof OpenLibertyServer && !server.answers(application))
                        || !server.isAlive());
    }

    /** Lets the methods return, and then the two held responses pass. Each of those is the last reason to wait. */
    public void release() {
        awaitPolls();
        kinds.forEach(kind -> open(key(kind)));
        boolean knowsPlainResources = server.hasJersey();
        if (!knowsPlainResources) {
            open("response-" + key("service"));
        }
        String committed = "SELECT id FROM held.booking WHERE name LIKE '%-" + round + "'";
        await("the calls commit", () -> query(committed).size() == kinds.size() || hasStopped());
        awaitPolls();
        open("response-" + key("filtered"));
        if (knowsPlainResources) {
            awaitPolls();
            open("response-" + key("service"));
        }
        await("the requests end", this::haveEnded);
    }

    private boolean haveEnded() {
        return responses.values().stream().allMatch(CompletableFuture::isDone);
    }

    private void awaitPolls() {
        long wanted = sequence("POLLS") + POLLS;
        await("a held request polls its gate", () -> sequence("POLLS") >= wanted || hasStopped());
    }

    /** Whether the server has not waited. {@link #assertReplayedBy} then reports what became of the requests. */
    private boolean hasStopped() {
        return !server.isAlive() || (keepsConnections && haveEnded());
    }

    /** Asserts that each call has committed once, and that the next node replays the response which its client got. */
    public void assertReplayedBy(ServerProcess next) {
        Http http = new Http(next.address(application));
        SoftAssertions softly = new SoftAssertions();
        responses.forEach((name, response) -> {
            String kind = name.equals(DUPLICATE) ? "header" : name;
            String bookings = "SELECT id FROM held.booking WHERE name = '" + key(kind) + "'";
            List<String> ids = query(bookings);
            softly.assertThat(ids).as("bookings of %s", key(name)).hasSize(1);
            String retry = describe(http.callLater(path(kind), headers(kind)));
            softly.assertThat(query(bookings))
                    .as("bookings after the retry of %s", key(name))
                    .isEqualTo(ids);
            softly.assertThat(retry)
                    .as("retry of %s", key(name))
                    .startsWith("200 ")
                    .contains(String.join("", ids));
            if (keepsConnections || !response.isCompletedExceptionally()) {
                softly.assertThat(describe(response))
                        .as("response to %s", key(name))
                        .isEqualTo(retry);
            }
        });
        softly.assertAll();
    }

    private static String describe(CompletableFuture<HttpResponse<byte[]>> response) {
        return response.thenApply(done -> done.statusCode() + " " + Http.text(done))
                .exceptionally(Throwable::toString)
                .join();
    }

    private String key(String kind) {
        return kind + "-" + round;
    }

    private String path(String kind) {
        return "held/" + kind + "/" + key(kind);
    }

    private Map<String, String> headers(String kind) {
        return Map.of("Idempotency-Key", '"' + (kind.equals("token") ? token : key(kind)) + '"');
    }

    private void open(String gate) {
        query("SELECT name FROM FINAL TABLE (INSERT INTO held.gate VALUES ('" + gate + "'))");
    }

    private long sequence(String name) {
        return Long.parseLong(query("SELECT base_value FROM information_schema.sequences"
                        + " WHERE sequence_schema = 'HELD' AND sequence_name = '" + name + "'")
                .get(0));
    }

    private void await(String what, BooleanSupplier condition) {
        assertThat(Eventually.becomesTrue(LIMIT, condition))
                .withFailMessage(() -> "Expected that " + what + ":\n" + server.log())
                .isTrue();
    }

    private List<String> query(String sql) {
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
