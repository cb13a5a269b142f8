// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.Refusal;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Operators let a finished call run again, or erase its record, in the database and in Redis. */
@OnDatabases
@Tag("smoke")
class RunAgainAndEraseTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static RedisProcess redis;
    private static Application application;

    @Parameter
    TestDatabase database;

    private final IdempotencyRecords records = application.bean(IdempotencyRecords.class);
    private final Mail mail = application.bean(Mail.class);
    private final String address = UUID.randomUUID() + "@example.org";

    public record Welcome(String address, int run) {}

    public static class Bounced extends Exception {}

    @ApplicationScoped
    static class Mail {
        private final AtomicInteger runs = new AtomicInteger();

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "welcome", key = "#{address}")
        Welcome welcome(String address) {
            return new Welcome(address, runs.incrementAndGet());
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "claimed", key = "#{address}", durability = Durability.CLAIMED)
        Welcome claimed(String address) {
            return new Welcome(address, runs.incrementAndGet());
        }

        @Transactional(dontRollbackOn = Bounced.class)
        @Idempotent(
                name = "send",
                key = "#{address}",
                payload = {})
        void send(String address, boolean bounces) throws Bounced {
            if (bounces) {
                throw new Bounced();
            }
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "check", key = "#{address}", replayOn = CheckedBusinessException.class)
        void check(String address) throws CheckedBusinessException {
            throw new CheckedBusinessException(address);
        }
    }

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        redis = RedisProcess.started();
        application = Application.start(
                database,
                Map.of("idempotent.datasource", "default", "idempotent.redis.address", redis.address()),
                Mail.class);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
        redis.close();
    }

    @BeforeEach
    void empty() {
        awaitRedis();
        application.execute("DELETE FROM idempotency_reservation");
        redis.command("FLUSHALL");
    }

    private void awaitRedis() {
        Eventually.holds(PATIENCE, () -> {
            List<String> before = redis.keys("*");
            mail.welcome(UUID.randomUUID().toString());
            return redis.keys("*").stream()
                    .filter(key -> !before.contains(key))
                    .anyMatch(key -> redis.command("GET", key).toString().contains("completed-marker"));
        });
    }

    private IdempotencyRecord find(String operation) {
        return records.find(operation, Optional.empty(), Optional.empty(), address)
                .orElseThrow();
    }

    private static String inRedis() {
        return redis.keys("*").stream()
                .map(key -> redis.command("GET", key))
                .toList()
                .toString();
    }

    /** Version and state, no fingerprint, the start of an owner, and the result. */
    private void cacheResultLikeAnEarlierRelease() {
        redis.keys("*").forEach(key -> redis.command("SET", key, "\2\2" + "\0".repeat(20) + address, "XX", "KEEPTTL"));
        assertThat(inRedis()).contains(address);
    }

    private void assertErased() {
        assertThat(application.number(
                        "SELECT COUNT(*) FROM idempotency_reservation WHERE key_text = '" + address + "'"))
                .isZero();
        assertThat(application.number("SELECT COUNT(*) FROM idempotency_reservation WHERE key_text = '(erased)'"
                        + " AND (result IS NULL OR OCTET_LENGTH(result) = 2)"))
                .isOne();
        assertThat(inRedis()).doesNotContain(address);
    }

    @Test
    void completedCall_runsAgain_once() {
        Welcome first = mail.welcome(address);
        String id = find("welcome").id();

        try (LogBook log = LogBook.open()) {
            assertThat(records.runAgain(id, "olga", "the handler had a bug")).isTrue();
            assertThat(log.said())
                    .contains("An operator changed record " + id
                            + " of operation 'welcome': to run again, says olga: the handler had a bug");
        }

        assertThat(redis.keys("*"))
                .as("nodes of the previous release replay what Redis holds")
                .isEmpty();
        assertThat(find("welcome").note()).hasValue("to run again, says olga: the handler had a bug");
        assertThatIllegalStateException()
                .isThrownBy(() -> records.runAgain(find("welcome").id(), "ben", "again"));
        Welcome second = mail.welcome(address);
        assertThat(second).isNotEqualTo(first);
        assertThat(records.runAgain(id, "ben", "saw the first call")).isFalse();
        assertThat(records.erase(id, "ben", "saw the first call")).isFalse();
        assertThat(mail.welcome(address)).isEqualTo(second);
    }

    @Test
    void claimedCall_runsAgain() {
        Welcome first = mail.claimed(address);

        assertThat(records.runAgain(find("claimed").id(), "olga", "asked for")).isTrue();

        assertThat(mail.claimed(address)).isNotEqualTo(first).isEqualTo(mail.claimed(address));
    }

    @Test
    void failedCall_isListed_andRunsAgain() throws Exception {
        mail.welcome(address);
        assertThatExceptionOfType(CheckedBusinessException.class).isThrownBy(() -> mail.check(address));
        assertThatExceptionOfType(Bounced.class).isThrownBy(() -> mail.send(address, true));

        assertThat(records.failed(10)).containsExactly(find("send"));
        assertThat(find("send").failure()).hasValue(Bounced.class.getName());
        assertThat(find("check").failure()).isEmpty();

        assertThat(records.runAgain(find("send").id(), "olga", "the mailbox is back"))
                .isTrue();
        mail.send(address, false);
        assertThat(records.failed(10)).isEmpty();
    }

    @Test
    void erasedCall_isInNoStore_andStillBlocksDuplicates() {
        mail.welcome(address);
        assertThat(inRedis()).doesNotContain(address);
        cacheResultLikeAnEarlierRelease();
        String id = find("welcome").id();

        assertThat(records.erase(id, "olga", "request 17")).isTrue();

        assertErased();
        assertThat(find("welcome").note()).hasValue("erased, says olga: request 17");
        assertThat(records.runAgain(id, "ben", "saw it before")).isFalse();
        assertThatThrownBy(() -> mail.welcome(address)).hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
        redis.command("FLUSHALL");
        assertThatThrownBy(() -> mail.welcome(address)).hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
        assertErased();
    }

    @Test
    void erasedException_doesNotBecomeASuccess() {
        assertThatExceptionOfType(CheckedBusinessException.class).isThrownBy(() -> mail.check(address));

        assertThat(records.erase(find("check").id(), "olga", "request 17")).isTrue();

        assertErased();
        assertThatThrownBy(() -> mail.check(address)).hasFieldOrPropertyWithValue("refusal", Refusal.FAILED);
    }

    /** It stays in the table until it is purged. */
    @Test
    void releasedOrExpiredRecord_isErased_andItsKeyStaysAvailable() {
        for (String end : List.of("expires_at = 0", "state = 'R', result = NULL")) {
            Welcome first = mail.welcome(address);
            application.execute("UPDATE idempotency_reservation SET " + end);

            assertThat(records.erase(find("welcome").id(), "olga", "request 17"))
                    .isTrue();

            assertErased();
            assertThat(mail.welcome(address)).isNotEqualTo(first);
        }
    }

    @Test
    void whileRedisIsDown_erasingAndRunningAgainWork() {
        mail.welcome(address);
        Welcome first = mail.claimed(address);
        redis.command("ACL", "SETUSER", "default", "-eval", "-evalsha");
        try {
            assertThat(records.erase(find("welcome").id(), "olga", "request 17"))
                    .isTrue();
            assertThat(records.runAgain(find("claimed").id(), "olga", "asked for"))
                    .isTrue();
        } finally {
            redis.command("ACL", "SETUSER", "default", "+eval", "+evalsha");
        }
        awaitRedis();

        assertThat(mail.claimed(address)).isNotEqualTo(first);
        assertThatThrownBy(() -> mail.welcome(address)).hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
        assertThat(inRedis()).doesNotContain(address);
    }
}
