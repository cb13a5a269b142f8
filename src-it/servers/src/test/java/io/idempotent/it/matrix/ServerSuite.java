// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.StringReader;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import jakarta.json.Json;
import jakarta.json.JsonObject;

import io.idempotent.it.Payment;
import io.idempotent.it.SampleClient;
import io.idempotent.it.archive.Applications;
import io.idempotent.it.archive.shop.Unused;
import io.idempotent.it.archive.shop.UnusedInAJar;
import io.idempotent.it.browser.Browser;
import io.idempotent.it.browser.Console;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** What every server must do, seen from outside. The display names are the columns of the report. */
@ExtendWith(MatrixReport.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class ServerSuite implements Reported {
    private static final String WITHOUT_REDIS = "without-redis";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration LONGER_THAN_ITS_LEASE = Duration.ofSeconds(10);

    private final ServerUnderTest server;
    private final Applications applications;
    private final RedisProcess redis = RedisProcess.notStarted();
    private final Measured measured = new Measured();

    ServerSuite(ServerUnderTest server, Applications applications) {
        this.server = server;
        this.applications = applications;
    }

    @Override
    public ServerUnderTest server() {
        return server;
    }

    @Override
    public final Measured measured() {
        return measured;
    }

    final RedisProcess redis() {
        return redis;
    }

    final Http http() {
        return new Http(server.address(applications.scenarios()));
    }

    @BeforeAll
    void start() {
        // Patient, since a machine that runs many servers may pause.
        Map<String, String> environment = Map.of(
                "IDEMPOTENT_REDIS_ADDRESS",
                redis.address(),
                "IDEMPOTENT_REDIS_TIMEOUT",
                "PT5S",
                "IDEMPOTENT_REDIS_MAX_DURABLE_TIMEOUT",
                "PT5S",
                // Several tests let a duplicate wait until it gets 409.
                "IDEMPOTENT_HTTP_WAIT_LIMIT",
                "PT0.5S",
                "IDEMPOTENT_HTTP_OPERATORS_ROLE",
                "tester");
        measured.start(() -> server.start(environment, applications.all()));
    }

    /** For all but the first, also where one of them runs alone. Calls that have only Redis are refused until it is noticed. */
    @BeforeEach
    void redisIsThere(TestInfo test) {
        if (!test.getTags().contains(WITHOUT_REDIS) && !redis.isAlive()) {
            redis.start();
            assertThat(isUsed()).as("Redis is used").isTrue();
        }
    }

    @AfterAll
    void stop() {
        measured.memory(server.processes());
        server.close();
        redis.close();
        assertThat(server.log()).as("the warnings that a name is missing").doesNotContain("IDEMPOTENT-451");
    }

    /** The first test: nothing has ever answered at the address of Redis. */
    @Test
    @Order(1)
    @Tag(WITHOUT_REDIS)
    @DisplayName("start without Redis")
    void startWithoutRedis() {
        String key = fresh();
        HttpResponse<byte[]> first = http().call("parameter/NORMAL/" + key + "?amount=1");
        HttpResponse<byte[]> second = http().call("parameter/NORMAL/" + key + "?amount=1");

        assertSameResponse(first, second, 200);
        assertEffects(key, 1);
    }

    @Test
    @Order(2)
    @DisplayName("double submission")
    void doubleSubmission() {
        String key = fresh();
        List<HttpResponse<byte[]>> answers = atOnce(8, () -> http().callLater("parameter/NORMAL/" + key + "?amount=1"));

        assertThat(answers).allSatisfy(answer -> assertThat(answer.statusCode()).isIn(200, 409));
        assertThat(answers).extracting(HttpResponse::statusCode).contains(200);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("duplicate while running")
    void duplicateWhileRunning() {
        String key = fresh();
        assertRunsOnceBesideADuplicate(key, "parameter/HELD/" + key + "?amount=1");
    }

    private void assertRunsOnceBesideADuplicate(String key, String path) {
        CompletableFuture<HttpResponse<byte[]>> first = http().callLater(path);
        http().awaitGate(key, first);
        HttpResponse<byte[]> duplicate = http().call(path);
        http().openGate(key);

        assertProblem(duplicate, 409, "in-progress");
        assertThat(duplicate.headers().firstValue("Retry-After")).isPresent();
        assertSameResponse(first.join(), http().call(path), 200);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("replay with equal bytes")
    void replay() {
        String key = fresh();
        HttpResponse<byte[]> first = http().keyed("request/header/NORMAL", key, key);
        HttpResponse<byte[]> second = http().keyed("request/header/NORMAL", key, key);

        assertSameResponse(first, second, 201);
        assertThat(second.headers().firstValue("Location"))
                .isEqualTo(first.headers().firstValue("Location"));
        assertSameType(first, second);
        assertThat(first.headers().firstValue("Idempotent-Replayed")).isEmpty();
        assertThat(second.headers().firstValue("Idempotent-Replayed")).hasValue("true");
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("same responses as without the annotation")
    void sameResponses() {
        ResponseComparison.assertStandardShapes(http());
    }

    @Test
    @Order(3)
    @DisplayName("webhook in one method")
    void webhook() {
        Webhooks sender = new Webhooks(http());
        sender.assertRunOnceBehindTheirSignatureFilter();
        if (applications.hasEnterpriseBeans()) {
            sender.assertEnterpriseBeanRunsOnce();
        }
    }

    @Test
    @Order(3)
    @DisplayName("OpenAPI document")
    void openApiDocument() {
        assumeTrue(server.openApiPath().isPresent(), "the server has no MicroProfile OpenAPI");
        String document = http().get(server.openApiPath().orElseThrow() + "?format=JSON");
        JsonObject paths =
                Json.createReader(new StringReader(document)).readObject().getJsonObject("paths");
        String path = paths.keySet().stream()
                .filter(name -> name.endsWith("/request/header/{end}"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The operation is not in " + document));
        JsonObject operation = paths.getJsonObject(path).getJsonObject("post");

        assertThat(operation).containsKey("parameters");
        assertThat(server.log()).doesNotContain("IDEMPOTENT-178");

        assertThat(operation.getJsonArray("parameters").getValuesAs(JsonObject.class))
                .filteredOn(parameter -> parameter.getString("name").equals("Idempotency-Key"))
                .singleElement()
                .satisfies(key -> assertThat(key.getJsonObject("schema").getString("type"))
                        .isEqualTo("string"));
        assertThat(operation.getJsonObject("responses")).containsKeys("409", "422");
        assertThat(paths.keySet()).noneMatch(name -> name.contains("/idempotent/{place}"));
        assertThat(document).doesNotContainIgnoringCase("fetch-once", "browserClient", "browser client");
    }

    @Test
    @Order(3)
    @DisplayName("browser client")
    void browserClient() {
        String path = "idempotent/fetch-once.js";
        HttpResponse<byte[]> script = http().getIfNoneMatch(path, "\"of-an-earlier-release\"");

        assertThat(script.statusCode()).isEqualTo(200);
        assertThat(BuildOutputs.program("../../idempotent-jaxrs-filter/client/fetch-once.js"))
                .hasBinaryContent(script.body());
        assertThat(script.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/javascript");
        assertThat(script.headers().allValues("Cache-Control")).anyMatch(value -> value.contains("no-cache"));
        String tag = script.headers().firstValue("ETag").orElseThrow();
        assertThat(http().getIfNoneMatch(path, tag).statusCode()).isEqualTo(304);
    }

    /** Whatever the server calls them: two strangers with one key must not be one caller. */
    @Test
    @Order(3)
    @DisplayName("callers without login")
    void callersWithoutLogin() {
        String key = fresh();

        HttpResponse<byte[]> refused = http().strange("request/header/NORMAL", key, key);
        assertProblem(refused, 401, "anonymous");
        assertThat(refused.headers().firstValue("WWW-Authenticate")).isPresent();
        assertEffects(key, 0);
    }

    @Test
    @Order(3)
    @DisplayName("changed payload")
    void changedPayload() {
        String key = fresh();
        http().call("parameter/NORMAL/" + key + "?amount=1");
        http().keyed("request/header/NORMAL", key, key);

        assertProblem(http().call("parameter/NORMAL/" + key + "?amount=2"), 422, "key-reused");
        assertProblem(http().keyed("request/header/NORMAL", key, key + "-changed"), 422, "key-reused");
        assertEffects(key, 2);
        assertEffects(key + "-changed", 0);
    }

    @Test
    @Order(3)
    @DisplayName("form whose body comes late")
    void lateForm() {
        Duration late = Duration.ofMillis(300);
        for (String path : List.of("request/form", "request/form-bean")) {
            String key = fresh();
            HttpResponse<byte[]> first = http().form(path, key, "effect=" + key, late);

            assertEffects(key, 1);
            assertSameResponse(first, http().form(path, key, "effect=" + key, Duration.ZERO), 200);
            assertProblem(http().form(path, key, "effect=other", late), 422, "key-reused");
            assertEffects(key, 1);
        }
    }

    @Test
    @Order(3)
    @DisplayName("business rollback, then retry")
    void rollbackThenRetry() {
        String key = fresh();
        String path = "parameter/UNCHECKED_FIRST/" + key + "?amount=1";

        assertThat(http().call(path).statusCode()).isGreaterThanOrEqualTo(500);
        assertEffects(key, 0);
        assertThat(http().call(path).statusCode()).isEqualTo(200);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("checked exception rolls back")
    void checkedException() {
        String key = fresh();
        String path = "parameter/CHECKED_FIRST/" + key + "?amount=1";

        assertThat(http().call(path).statusCode()).isGreaterThanOrEqualTo(500);
        assertEffects(key, 0);
        assertThat(http().call(path).statusCode()).isEqualTo(200);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("unmapped exception")
    void unmappedException() {
        String key = fresh();

        assertThat(http().keyed("request/header/UNCHECKED_FIRST", key, key).statusCode())
                .isGreaterThanOrEqualTo(500);
        assertEffects(key, 0);
        assertSameResponse(
                http().keyed("request/header/UNCHECKED_FIRST", key, key),
                http().keyed("request/header/UNCHECKED_FIRST", key, key),
                201);
        assertEffects(key, 1);
    }

    /** Whether an {@code Error} commits is the server's business; once only is ours. */
    @Test
    @Order(3)
    @DisplayName("Error")
    void error() {
        String key = fresh();

        int first = http().keyed("request/header/ERROR_FIRST", key, key).statusCode();
        assertThat(first).isGreaterThanOrEqualTo(500);
        assertEffects(key, 0);
        HttpResponse<byte[]> again = http().keyed("request/header/ERROR_FIRST", key, key);

        assertThat(again.statusCode()).isEqualTo(201);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("answer by a stage")
    void stage() {
        assertRespondsLater("later/stage");
    }

    @Test
    @Order(3)
    @DisplayName("suspended answer")
    void suspended() {
        assertRespondsLater("later/suspended");
    }

    /** Its method runs to the end, and the next request gets its answer. */
    @Test
    @Order(3)
    @DisplayName("client that hangs up")
    void clientThatHangsUp() {
        assertOutlivesItsClient("request/header/HELD", 201);
        assertOutlivesItsClient("later/stage", 200);
        assertOutlivesItsClient("later/suspended", 200);
    }

    private void assertOutlivesItsClient(String path, int status) {
        String key = fresh();
        CompletableFuture<HttpResponse<byte[]>> first = http().keyedLater(path, key, key);
        http().awaitGate(key, first);
        first.cancel(true);
        HttpResponse<byte[]> during = http().keyed(path, key, key);
        http().openGate(key);

        assertProblem(during, 409, "in-progress");
        Eventually.becomesTrue(PATIENCE, () -> http().keyed(path, key, key).statusCode() != 409);
        assertSameResponse(http().keyed(path, key, key), http().keyed(path, key, key), status);
        assertEffects(key, 1);
    }

    /** They see a duplicate like any other request, and the client sees their work once. */
    @Test
    @Order(3)
    @DisplayName("application's own filters")
    void ownFilters() {
        String key = fresh();
        HttpResponse<byte[]> first = http().ofCustomer("active", "request/header/NORMAL", key, key);
        HttpResponse<byte[]> second = http().ofCustomer("active", "request/header/NORMAL", key, key);
        HttpResponse<byte[]> suspended = http().ofCustomer("suspended", "request/header/NORMAL", key, key);

        assertThat(first.headers().firstValue("Content-Encoding")).hasValue("gzip");
        assertThat(Http.unpacked(first)).containsOnlyOnce("\"data\"").contains(key);
        assertSameResponse(first, second, 201);
        assertSameType(first, second);
        assertThat(second.headers().firstValue("Idempotent-Replayed")).hasValue("true");
        assertThat(suspended.statusCode()).isEqualTo(403);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("generated interface")
    void generatedInterface() {
        String key = fresh();
        HttpResponse<byte[]> first = http().keyed("contract/bookings/NORMAL", key, key);
        HttpResponse<byte[]> second = http().keyed("contract/bookings/NORMAL", key, key);

        assertSameResponse(first, second, 200);
        assertSameType(first, second);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("tasks after the commit")
    void afterCommit() {
        String key = fresh();

        assertThat(http().call("after-commit/" + key + "?fails=true").statusCode())
                .isEqualTo(500);
        assertEffects(key + "-plain", 0);
        assertThat(http().call("after-commit/" + key).statusCode()).isEqualTo(204);
        assertThat(http().call("after-commit/" + key).statusCode()).isEqualTo(204);

        assertThat(Eventually.becomesTrue(PATIENCE, () -> http().effects(key + "-executor") > 0))
                .as("the executor's effect")
                .isTrue();
        List.of("", "-task", "-executor", "-plain").forEach(suffix -> assertEffects(key + suffix, 1));
        assertEffects(key + "-failed", 0);
        assertThat(Eventually.becomesTrue(PATIENCE, () -> server.log().contains("IDEMPOTENT-830")))
                .as("the failed task's warning")
                .isTrue();
        assertThat(server.log().contains("a task may not have run"))
                .as("a failed suspension")
                .isFalse();
    }

    @Test
    @Order(3)
    @DisplayName("an executor's tasks after the commit")
    void tasksOfAnExecutor_shareNoConnection() {
        String key = fresh();

        assertThat(http().call("after-commit/" + key + "/together").statusCode())
                .isEqualTo(204);

        Eventually.holds(PATIENCE, () -> http().effects(key + "-ended") > 0);
        assertEffects(key, 1);
        assertEffects(key + "-failed", 0);
    }

    @Test
    @Order(3)
    @DisplayName("observer of its own bean's event")
    void ownEvent() {
        String key = fresh();

        assertThat(http().call("observing/" + key).statusCode()).isEqualTo(204);
        assertThat(http().call("observing/" + key).statusCode()).isEqualTo(204);

        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("task after an EJB's own commit")
    void taskOfAnObserver_leavesTheCallerInItsTransaction() {
        assumeTrue(applications.hasEnterpriseBeans(), "there are no enterprise beans");
        String key = fresh();

        assertThat(http().call("audited-failure/" + key).statusCode()).isEqualTo(500);

        assertEffects(key + "-task", 1);
        assertEffects(key, 0);
    }

    @Test
    @Order(3)
    @DisplayName("EJB with a container's transaction")
    void enterpriseBean() {
        assumeTrue(applications.hasEnterpriseBeans(), "there are no enterprise beans");
        String normal = fresh();
        assertSameResponse(http().call("enterprise/NORMAL/" + normal), http().call("enterprise/NORMAL/" + normal), 200);
        assertEffects(normal, 1);

        String failing = fresh();
        assertThat(http().call("enterprise/UNCHECKED_FIRST/" + failing).statusCode())
                .isGreaterThanOrEqualTo(500);
        assertEffects(failing, 0);
        assertThat(http().call("enterprise/UNCHECKED_FIRST/" + failing).statusCode())
                .isEqualTo(200);
        assertEffects(failing, 1);

        String checked = fresh();
        assertThat(http().call("enterprise/CHECKED_FIRST/" + checked).statusCode())
                .isGreaterThanOrEqualTo(500);
        assertEffects(checked, 0);
        assertThat(http().call("enterprise/CHECKED_FIRST/" + checked).statusCode())
                .isEqualTo(200);
        assertEffects(checked, 1);

        String keyed = fresh();
        assertSameResponse(
                http().keyed("enterprise-contract/bookings/NORMAL", keyed, keyed),
                http().keyed("enterprise-contract/bookings/NORMAL", keyed, keyed),
                200);
        assertEffects(keyed, 1);
    }

    /** Payara's scheduler has one thread, which the job itself keeps busy. */
    @Test
    @Order(3)
    @DisplayName("long job on the server's scheduler")
    void managedJob() {
        assumeTrue(applications.hasEnterpriseBeans(), "there are no managed threads");
        String key = fresh();
        assertThat(http().call("managed-job/" + key + "/scheduled").statusCode())
                .isEqualTo(204);
        http().awaitGate(key);
        Eventually.pause(LONGER_THAN_ITS_LEASE);
        HttpResponse<byte[]> duplicate = http().call("managed-job/" + key + "/here");
        http().openGate(key);

        assertProblem(duplicate, 409, "in-progress");
        Eventually.becomesTrue(PATIENCE, () -> http().effects(key) == 1);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("request's key on a bare endpoint and a service")
    void keyOfTheRequest() {
        PlainDefaults defaults = new PlainDefaults(http());
        defaults.assertHeaderIsTheKey("bare");
        defaults.assertHeaderIsTheKey("service");
    }

    @Test
    @Order(3)
    @DisplayName("failures that do not become final")
    void undeclaredFailures() {
        PlainDefaults defaults = new PlainDefaults(http());
        defaults.assertCaughtFailureDoesNotCommit();
        defaults.assertEarlyEventRunsAgain();
        defaults.assertReleaseJoinsItsCaller();
    }

    @Test
    @Order(3)
    @DisplayName("joined transaction that rolls back")
    void joinedTransaction() {
        String key = fresh();

        assertThat(http().call("joined/" + key + "?fails=true").statusCode()).isGreaterThanOrEqualTo(500);
        assertEffects(key, 0);
        assertSameResponse(http().call("joined/" + key), http().call("joined/" + key), 200);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("rollback of a resource's transaction")
    void rollbackCheck() {
        Checkouts.assertAllResources(http(), applications.hasEnterpriseBeans());
    }

    @Test
    @Order(3)
    @DisplayName("claim in the method's own transaction")
    void claimInOwnTransaction() {
        String key = fresh();
        String path = "parameter/HELD/" + key + "/claimed?amount=";
        assertThat(http().call("parameter/UNCHECKED_FIRST/" + key + "/claimed?amount=1")
                        .statusCode())
                .isGreaterThanOrEqualTo(500);
        assertRunsOnceBesideADuplicate(key, path + 1);
        assertProblem(http().call(path + 2), 422, "key-reused");
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("streaming answer")
    void stream() {
        String key = fresh();
        HttpResponse<byte[]> first = http().keyed("request/stream", key, key);

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(first.body()).hasSize(3 * UUID.randomUUID().toString().length());
        assertSameResponse(first, http().keyed("request/stream", key, key), 200);
        assertEffects(key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("one-time token")
    void oneTimeToken() {
        String effect = fresh();
        String token = http().token();
        assertSameResponse(
                http().keyed("request/token", token, effect), http().keyed("request/token", token, effect), 200);

        assertProblem(http().keyed("request/token", token, effect + "-changed"), 422, "key-reused");
        assertProblem(http().keyed("request/token", token + "x", effect), 403, "token-invalid");
        assertEffects(effect, 1);
    }

    @Test
    @Order(3)
    @DisplayName("call in doubt, settled in the console")
    void console(TestInfo test) {
        try (Browser browser = Browser.start(test)) {
            String key = fresh();
            String path = "request/remote/UNCHECKED_FIRST";
            assertThat(http().keyed(path, key, key).statusCode()).isGreaterThanOrEqualTo(500);
            assertProblem(http().keyed(path, key, key), 409, "in-doubt");
            assertEffects(key, 0);

            Console.free(browser, http().address("idempotent/console"), "remote");

            assertSameResponse(http().keyed(path, key, key), http().keyed(path, key, key), 200);
            assertEffects(key, 1);
        }
    }

    @Test
    @Order(4)
    @DisplayName("Redis emptied")
    void redisEmptied() {
        String key = fresh();
        String path = "parameter/NORMAL/" + key + "?amount=1";
        HttpResponse<byte[]> first = http().call(path);
        HttpResponse<byte[]> firstKeyed = http().keyed("request/header/NORMAL", key, key);
        String token = http().token();
        HttpResponse<byte[]> firstValue = http().keyed("request/token", token, key + "-value");
        redis.command("FLUSHALL");

        assertSameResponse(first, http().call(path), 200);
        HttpResponse<byte[]> again = http().keyed("request/header/NORMAL", key, key);
        assertThat(again.statusCode()).isEqualTo(201);
        assertThat(Http.text(again)).isEqualTo(Http.text(firstKeyed));
        assertSameType(firstKeyed, again);
        HttpResponse<byte[]> sameValue = http().keyed("request/token", token, key + "-value");
        assertSameResponse(firstValue, sameValue, 200);
        assertSameType(firstValue, sameValue);
        assertEffects(key, 2);
    }

    @Test
    @Order(5)
    @DisplayName("Redis stopped and started again")
    void redisStoppedAndStarted() {
        String before = fresh();
        HttpResponse<byte[]> first = http().call("parameter/NORMAL/" + before + "?amount=1");
        redis.kill();
        String during = fresh();
        assertSameResponse(first, http().call("parameter/NORMAL/" + before + "?amount=1"), 200);
        HttpResponse<byte[]> without = http().call("parameter/NORMAL/" + during + "?amount=1");
        assertSameResponse(without, http().call("parameter/NORMAL/" + during + "?amount=1"), 200);
        redis.start();

        assertThat(isUsed()).as("Redis is used again").isTrue();
        assertSameResponse(first, onceReleased("parameter/NORMAL/" + before + "?amount=1"), 200);
        assertSameResponse(without, onceReleased("parameter/NORMAL/" + during + "?amount=1"), 200);
        assertEffects(before, 1);
        assertEffects(during, 1);
    }

    /**
     * A step that was sent to a stopped Redis can be carried out when it is back. Its key is in progress until the library frees it, which
     * must be well before the lease of 30 seconds ends.
     */
    private HttpResponse<byte[]> onceReleased(String path) {
        Eventually.becomesTrue(Duration.ofSeconds(10), () -> http().call(path).statusCode() != 409);
        return http().call(path);
    }

    @Test
    @Order(6)
    @DisplayName("the sample, unchanged")
    void sample() throws Exception {
        assumeTrue(applications.hasSample(), "a WAR cannot be deployed there");
        SampleClient desk = new SampleClient(server.address(applications.sample()));
        Payment payment = Payment.fresh();
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            answers.add(desk.deliver(SampleClient.Method.GUARDED, "alipay", payment.json())
                    .body());
        }

        assertThat(answers).containsOnly("success");
        assertThat(desk.deliver(
                                SampleClient.Method.GUARDED,
                                "alipay",
                                payment.withAmount("1").json())
                        .statusCode())
                .isEqualTo(422);
        assertThat(desk.deliver(
                                SampleClient.Method.GUARDED,
                                "alipay",
                                Payment.fresh().withAmount("\"9.90\"").json())
                        .body())
                .as("the sample's own reader is chosen")
                .contains("'amount'");
        assertThat(booked(desk, payment.id())).isEqualTo(1);
        assertTradedOnce(desk, "orders", desk.token());
        assertTradedOnce(desk, "transfers", fresh());
    }

    @Test
    @Order(6)
    @DisplayName("Flyway runs first")
    void flyway() {
        assertThat(applications.migrating()).isNotEmpty();
        for (Deployment application : applications.migrating()) {
            Http http = new Http(server.address(application));
            assertThat(http.get("ledger")).as(application.name()).isEqualTo("{database=UP}");
            assertSameResponse(http.call("ledger/1"), http.call("ledger/1"), 200);
        }
        assertThat(server.log()).doesNotContain("IDEMPOTENT-260", "IDEMPOTENT-261", "IDEMPOTENT-215");
    }

    @Test
    @Order(6)
    @DisplayName("renewal and reconciliation on a datasource in java:app")
    void backgroundWorkInJavaApp() {
        List<Deployment> migrating = applications.migrating();
        assumeFalse(migrating.isEmpty(), "it has no JNDI");
        Http http = new Http(server.address(migrating.get(migrating.size() - 1)));

        assertThat(http.call("charges/1").statusCode()).isEqualTo(500);

        Eventually.becomesTrue(PATIENCE, () -> http.call("charges/1").statusCode() == 200);
        assertThat(Http.text(http.call("charges/1"))).isEqualTo("reconciled");
    }

    /** For a program, whose suite runs on one more value of {@code idempotent.schema}. It has migrated an empty database. */
    final void assertMigratesFirst(ServerUnderTest program, String schema, Consumer<Http> further) {
        try (program) {
            program.start(
                    Map.of("IDEMPOTENT_SCHEMA", schema, "IDEMPOTENT_REDIS_ADDRESS", redis.address()),
                    applications.all());
            Http http = new Http(program.address(applications.scenarios()));
            String key = fresh();
            String path = "parameter/NORMAL/" + key + "?amount=1";

            assertSameResponse(http.call(path), http.call(path), 200);
            assertThat(http.effects(key)).isOne();
            assertThat(program.log()).contains("Successfully applied").doesNotContain("IDEMPOTENT-260");
            further.accept(http);
        }
    }

    @Test
    @Order(7)
    @DisplayName("startup summary and warnings")
    void startupLog() {
        assertThat(server.log())
                .containsPattern(
                        "Idempotent \\d\\S+ started with \\d\\d+ operations. Stores: (H2|Apache Derby) \\d.*; Redis at ")
                .doesNotContain("IDEMPOTENT-392")
                .doesNotContainPattern("WELD-000411.*io\\.idempotent\\.(internal|jaxrs)");
        if (applications.hasSample()) {
            assertThat(server.log())
                    .contains(
                            "IDEMPOTENT-390 " + Unused.class.getName() + ':',
                            "IDEMPOTENT-390 " + UnusedInAJar.class.getName());
        }
    }

    @Test
    @Order(7)
    @DisplayName("wrong program refused")
    void wrongProgram() {
        assumeTrue(applications.hasWrongProgram(), "its programs are checked when they are built");

        List<String> refusals = List.of("IDEMPOTENT-110", "WrongDesk#book", "WrongDesk#keyless");
        assertThat(Eventually.becomesTrue(PATIENCE, () -> refusals.stream().allMatch(server.log()::contains)))
                .as("the server's log says what is wrong")
                .isTrue();
        assertThat(new Http(server.address(applications.wrongProgram()))
                        .call("effects/none")
                        .statusCode())
                .isGreaterThanOrEqualTo(400);
    }

    private void assertRespondsLater(String path) {
        String key = fresh();
        CompletableFuture<HttpResponse<byte[]>> first = http().keyedLater(path, key, key);
        http().awaitGate(key, first);
        HttpResponse<byte[]> duplicate = http().keyed(path, key, key);
        http().openGate(key);

        assertProblem(duplicate, 409, "in-progress");
        assertSameResponse(first.join(), http().keyed(path, key, key), 200);
        assertEffects(key, 1);
    }

    private static void assertTradedOnce(SampleClient desk, String kind, String key) throws Exception {
        String number = fresh();
        String body = "{\"number\":\"" + number + "\",\"amount\":10}";
        HttpResponse<String> first = desk.trade(SampleClient.Method.GUARDED, kind, key, body);
        HttpResponse<String> second = desk.trade(SampleClient.Method.GUARDED, kind, key, body);

        assertThat(first.statusCode()).isIn(200, 201);
        assertThat(second.statusCode()).isEqualTo(first.statusCode());
        assertThat(second.body()).isEqualTo(first.body());
        assertThat(booked(desk, number)).isEqualTo(1);
    }

    private static long booked(SampleClient desk, String notifyId) {
        return desk.ledger(SampleClient.Method.GUARDED).stream()
                .filter(entry -> entry.getString("notifyId").equals(notifyId))
                .count();
    }

    /** New calls leave records in Redis. */
    private boolean isUsed() {
        return Eventually.becomesTrue(PATIENCE, () -> {
            http().call("parameter/NORMAL/" + fresh() + "?amount=1");
            return !redis.keys("*").isEmpty();
        });
    }

    private void assertEffects(String key, long expected) {
        assertThat(http().effects(key)).as("effects").isEqualTo(expected);
    }

    public static void assertSameResponse(HttpResponse<byte[]> first, HttpResponse<byte[]> second, int status) {
        assertThat(first.statusCode()).as(Http.text(first)).isEqualTo(status);
        assertThat(second.statusCode()).as(Http.text(second)).isEqualTo(status);
        assertThat(second.body()).as(Http.text(second)).isEqualTo(first.body());
    }

    static void assertSameType(HttpResponse<byte[]> first, HttpResponse<byte[]> second) {
        assertThat(second.headers().firstValue("Content-Type"))
                .isEqualTo(first.headers().firstValue("Content-Type"));
    }

    static void assertProblem(HttpResponse<byte[]> answer, int status, String type) {
        assertThat(answer.statusCode()).as(Http.text(answer)).isEqualTo(status);
        assertThat(Http.text(answer)).contains("/idempotent/problems/" + type);
    }

    private static <T> List<T> atOnce(int times, Supplier<CompletableFuture<T>> call) {
        List<CompletableFuture<T>> calls =
                IntStream.range(0, times).mapToObj(i -> call.get()).toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    public static String fresh() {
        return UUID.randomUUID().toString();
    }
}
