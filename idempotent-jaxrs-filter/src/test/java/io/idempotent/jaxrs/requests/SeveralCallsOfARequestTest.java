// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenSucceeded;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.problem;
import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.text;
import static org.assertj.core.api.Assertions.assertThat;

/** One request calls a service with a header key several times: for several items, or again after a rollback. */
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class SeveralCallsOfARequestTest {
    private static final AtomicInteger ROLLBACKS = new AtomicInteger();
    private static final List<String> CHILD_KEYS = new CopyOnWriteArrayList<>();

    private static RunningServer server;

    private final String key = UUID.randomUUID().toString();

    @ApplicationScoped
    public static class Mails {
        @Inject
        Database database;

        @Inject
        IdempotencyContext context;

        @Transactional
        @Idempotent(name = "send-mail", type = KeyType.OPTIONAL_HEADER)
        public String send(String to) {
            CHILD_KEYS.add(context.childKey("mail"));
            return insert(to);
        }

        @Transactional(TxType.REQUIRES_NEW)
        @Idempotent(name = "send-mail-alone", type = KeyType.OPTIONAL_HEADER)
        public String sendAlone(String to) {
            return insert(to);
        }

        @Transactional
        @Idempotent(name = "send-declared-retry", type = KeyType.OPTIONAL_HEADER)
        public String sendWithSuppressedCheck(String to) {
            return insert(to);
        }

        private String insert(String to) {
            database.execute("INSERT INTO mail VALUES (?)", to);
            return UUID.randomUUID().toString();
        }
    }

    @ApplicationScoped
    public static class Units {
        @Transactional
        public String inTransaction(Supplier<String> work) {
            return failIfDue(work.get());
        }

        @Transactional
        @Idempotent(
                name = "send-all-mails",
                type = KeyType.HEADER,
                payload = {})
        public String withKey(Supplier<String> work) {
            return work.get();
        }

        @Transactional
        @Idempotent(name = "mail-lock", key = "mails", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public String locked(Supplier<String> work) {
            return work.get();
        }
    }

    private static String failIfDue(String result) {
        if (ROLLBACKS.getAndDecrement() > 0) {
            throw new IllegalStateException("Another transaction has changed the row");
        }
        return result;
    }

    @Path("mails")
    @ApplicationScoped
    public static class MailResource {
        @Inject
        Mails mails;

        @Inject
        Units units;

        @POST
        @Path("plain")
        public String plain(String all) {
            return each(all, mails::send);
        }

        @POST
        @Path("in-resource")
        @Transactional
        @Idempotent(name = "mail-batch")
        public String inResource(String all) {
            return failIfDue(each(all, mails::send));
        }

        @POST
        @Path("in-service")
        public String inService(String all) {
            return units.withKey(() -> each(all, mails::send));
        }

        @POST
        @Path("in-lock")
        public String inLock(String all) {
            return units.locked(() -> each(all, mails::send));
        }

        @POST
        @Path("beside-resource")
        @Transactional
        @Idempotent(name = "mail-batch-alone")
        public String besideResource(String all) {
            return each(all, mails::sendAlone);
        }

        @POST
        @Path("suppressed")
        @Transactional
        @Idempotent(name = "mail-batch-suppressed")
        public String suppressed(String all) {
            return each(all, mails::sendWithSuppressedCheck);
        }

        @POST
        @Path("retrying")
        public String retrying(String all) {
            return twoTries(all, mails::send);
        }

        @POST
        @Path("retrying-alone")
        public String retryingAlone(String all) {
            return twoTries(all, mails::sendAlone);
        }

        /** Passes the first item in the first try, and the last one in the second. */
        private String twoTries(String all, UnaryOperator<String> send) {
            List<String> items = List.of(all.split(","));
            try {
                return units.inTransaction(() -> send.apply(items.getFirst()));
            } catch (IllegalStateException rolledBack) {
                return units.inTransaction(() -> send.apply(items.getLast()));
            }
        }

        private static String each(String all, UnaryOperator<String> send) {
            return Stream.of(all.split(",")).map(send).collect(Collectors.joining(","));
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(
                Map.of("idempotent.store", "auto", "idempotent.suppress-checks", "send-declared-retry:892"),
                MailResource.class,
                TestLogin.class);
        server.bean(Database.class).execute("CREATE TABLE mail(recipient VARCHAR(20))");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void empty() {
        server.bean(Database.class).execute("DELETE FROM mail");
        ROLLBACKS.set(0);
        CHILD_KEYS.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"in-resource", "in-service"})
    void callsInTheTransactionOfAnIdempotentCall_allRun_andOnlyOnce(String path) throws Exception {
        HttpResponse<byte[]> first = post(path, key, "a,b,a");

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(text(post(path, key, "a,b,a"))).isEqualTo(text(first));
        assertThat(mails()).isEqualTo(3);
        assertThat(post(path, key + "-2", "a,b,a").statusCode()).isEqualTo(200);
        assertThat(mails()).isEqualTo(6);
        assertThat(CHILD_KEYS).hasSize(6).doesNotHaveDuplicates();
    }

    @Test
    void thoseCalls_rollBackTogether_andRepeatTheirChildKeys() throws Exception {
        ROLLBACKS.set(1);
        assertThat(post("in-resource", key, "a,b,c").statusCode()).isEqualTo(500);
        assertThat(mails()).isZero();

        assertThat(post("in-resource", key, "a,b,c").statusCode()).isEqualTo(200);
        assertThat(mails()).isEqualTo(3);
        assertThat(CHILD_KEYS.subList(3, 6)).isEqualTo(CHILD_KEYS.subList(0, 3));
    }

    @ParameterizedTest
    @CsvSource({"plain, 1", "beside-resource, 1", "in-lock, 0"})
    void otherSecondCall_isRejected_withoutAClaimThatNothingWasDone(String path, int committed) throws Exception {
        for (int tries = 0; tries < 2; tries++) {
            HttpResponse<byte[]> response = post(path, key, "a,b,c");

            assertThat(problem(response)).isEqualTo("invalid-operation");
            assertThat(text(response)).doesNotContainIgnoringCase("nothing");
            assertThat(mails()).isEqualTo(committed);
        }
    }

    @Test
    void secondCallThatIsDeclaredARetry_isReplayed() throws Exception {
        assertThat(post("suppressed", key, "a,a").statusCode()).isEqualTo(200);
        assertThat(mails()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retrying", "retrying-alone"})
    void retryAfterARollback_succeeds_alsoInARetryOfTheRequest(String path) throws Exception {
        ROLLBACKS.set(1);
        HttpResponse<byte[]> first = post(path, key, "a");
        ROLLBACKS.set(1);
        HttpResponse<byte[]> retry = post(path, key, "a");

        assertThat(List.of(first.statusCode(), retry.statusCode())).containsOnly(200);
        assertThat(text(retry)).isEqualTo(text(first));
        assertThat(mails()).isOne();
    }

    @Test
    void otherWorkAfterARollback_isRejected_ifTheFirstCallHasCommittedAlone() throws Exception {
        ROLLBACKS.set(1);

        assertThat(problem(post("retrying-alone", key, "a,b"))).isEqualTo("invalid-operation");
        assertThat(mails()).isOne();
    }

    private static long mails() {
        return server.bean(Database.class).number("SELECT COUNT(*) FROM mail");
    }

    private static HttpResponse<byte[]> post(String path, String key, String body) throws Exception {
        return server.send(server.request("mails/" + path)
                .header(TestLogin.HEADER, "ann")
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }
}
