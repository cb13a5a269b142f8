// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import jakarta.transaction.UserTransaction;

import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.BookingService;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Receipt;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What Redis and the database agree on, sentence by sentence, with a real Redis that is emptied, filled and cut off. */
@Tag("slow")
class TieredAgreementTest {
    private static final String BREAKS_A_STORE = "breaks-a-store";
    private static final BigDecimal AMOUNT = BigDecimal.TEN;
    private static final Duration TIME_OUT = Duration.ofMillis(400);

    private static RedisProcess redis;
    private static Application application;
    private static BookingService desk;
    private final String order = UUID.randomUUID().toString();

    @BeforeAll
    static void start() {
        redis = RedisProcess.started();
        deploy(Duration.ofSeconds(30));
    }

    private static void deploy(Duration timeout) {
        application = Application.start(
                TestDatabase.H2,
                Map.of(
                        "idempotent.datasource",
                        "default",
                        "idempotent.redis.address",
                        redis.address(),
                        "idempotent.redis.timeout",
                        timeout.toString()),
                BookingService.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(TestDatabase.H2));
        desk = application.bean(BookingService.class);
    }

    @AfterEach
    void reset(TestInfo test) {
        if (test.getTags().contains(BREAKS_A_STORE)) {
            stop();
            start();
        } else {
            redis.command("FLUSHALL");
        }
    }

    @AfterAll
    static void stop() {
        application.close();
        redis.close();
    }

    private void during(Steps.Step step) {
        application.bean(Steps.class).on(order, step);
    }

    private void bookAnother() {
        try {
            desk.book(UUID.randomUUID().toString(), AMOUNT);
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    private long rows() throws Exception {
        return application.bean(Ledger.class).rows(order);
    }

    private static <T> T elsewhere(Callable<T> call) throws Exception {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        return task.get(240, TimeUnit.SECONDS);
    }

    private boolean isInProgressElsewhere() throws Exception {
        return elsewhere(() -> {
            try {
                desk.book(order, AMOUNT);
                return false;
            } catch (OperationInProgressException inProgress) {
                return true;
            }
        });
    }

    private String key() {
        return redis.keys("*").get(0);
    }

    /** The records in Redis by their state: 1 in progress, 2 succeeded. */
    private List<Integer> states() {
        return redis.keys("*").stream()
                .flatMap(key -> redis.command("GET", key).stream())
                .map(record -> (int) record.charAt(1))
                .toList();
    }

    /** The owner's record becomes somebody else's. */
    private void putAStranger(long millis) {
        String key = key();
        String record = redis.command("GET", key).get(0);
        redis.command("SET", key, record.substring(0, 18) + "0123456789abcdef", "PX", "" + millis);
    }

    @Test
    void redisEmptiedMidFlight_theDatabaseStillRejects_andNothingIsLeftInRedis() throws Exception {
        List<Integer> left = new ArrayList<>(List.of(-1));
        during(() -> {
            redis.command("FLUSHALL");
            assertThat(isInProgressElsewhere()).isTrue();
            left.clear();
            left.addAll(states());
        });

        Receipt receipt = desk.book(order, AMOUNT);

        assertThat(left).as("who acquired in Redis alone gave it back").isEmpty();
        assertThat(states())
                .as("completion of an absent record stores the marker")
                .containsExactly(2);
        assertThat(desk.book(order, AMOUNT)).isEqualTo(receipt);
        assertThat(rows()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void marker_hasNoResult_andStaysAfterADuplicateAndAReusedKey(boolean isClaimed) throws Exception {
        Receipt receipt = book(isClaimed, AMOUNT);
        List<String> marker = redis.command("GET", key());
        assertThat(marker.get(0)).startsWith("\2\2completed-marker").hasSize(22);

        assertThat(book(isClaimed, AMOUNT)).isEqualTo(receipt);
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> book(isClaimed, BigDecimal.ONE))
                .extracting(IdempotencyException::refusal)
                .isEqualTo(Refusal.KEY_REUSED);

        assertThat(redis.command("GET", key())).isEqualTo(marker);
    }

    @Test
    void anotherOwnerInRedis_changesNothingOfOwnership_andIsNotOverwritten() throws Exception {
        during(() -> putAStranger(20_000));

        Receipt receipt = desk.book(order, AMOUNT);

        assertThat(states()).as("another owner's live record refuses").containsExactly(1);
        assertThat(isInProgressElsewhere()).as("Redis may say no").isTrue();
        redis.command("DEL", key()); // its lease ends
        assertThat(desk.book(order, AMOUNT)).isEqualTo(receipt);
        assertThat(states()).containsExactly(2);
        assertThat(rows()).isOne();
    }

    @Test
    void redisNeverKnowsASuccessThatTheDatabaseHasNotCommitted() throws Exception {
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
        transaction.begin();
        desk.book(order, AMOUNT);
        assertThat(states()).containsExactly(1);
        transaction.commit();
        assertThat(states()).containsExactly(2);
    }

    @Test
    @Tag(BREAKS_A_STORE)
    void aCompletionThatRedisRejected_leavesNoRecordOnceRedisIsBack() throws Exception {
        during(() -> redis.command("CONFIG", "SET", "maxmemory", "1"));
        Receipt receipt = desk.book(order, AMOUNT);
        assertThat(states()).as("it could not take it").containsExactly(1);

        redis.command("CONFIG", "SET", "maxmemory", "0");

        // A thread finds out that it replies again; calls do without it until then.
        Eventually.holds(Duration.ofSeconds(30), () -> {
            bookAnother();
            return states().contains(2) && !states().contains(1);
        });
        assertThat(desk.book(order, AMOUNT)).isEqualTo(receipt);
        assertThat(rows()).isOne();
    }

    @Test
    @Tag(BREAKS_A_STORE)
    void redisDownAtTheVeryEnd_theNextDeliveryIsReplayedFromTheDatabase() throws Exception {
        during(redis::kill);
        Receipt receipt = desk.book(order, AMOUNT);

        assertThat(desk.book(order, AMOUNT)).isEqualTo(receipt);
        redis.start();
        assertThat(desk.book(order, AMOUNT)).isEqualTo(receipt);
        assertThat(rows()).isOne();
    }

    @Test
    @Tag(BREAKS_A_STORE)
    void redisThatDoesNotReply_isWaitedForThreeTimes_thenLeftAlone() throws Exception {
        application.close();
        deploy(TIME_OUT);
        redis.command("CLIENT", "PAUSE", "60000", "ALL");
        for (int i = 0; i < 3; i++) {
            desk.book(UUID.randomUUID().toString(), AMOUNT);
        }

        // Slow calls are counted, because a stall of the machine delays only one call, however long it lasts.
        int calls = 30;
        int slow = 0;
        for (int i = 0; i < calls; i++) {
            long start = System.nanoTime();
            desk.book(UUID.randomUUID().toString(), AMOUNT);
            slow += System.nanoTime() - start < TIME_OUT.toNanos() ? 0 : 1;
        }

        assertThat(slow).isLessThan(calls / 2);
    }

    @Test
    @Tag(BREAKS_A_STORE)
    void withoutTheDatabase_nothingRuns_andTheKeyIsReleasedInRedis() throws Exception {
        application.execute("ALTER TABLE idempotency_reservation RENAME TO away");
        assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(() -> desk.book(order, AMOUNT));
        assertThat(rows()).isZero();
        assertThat(states()).isEmpty();

        application.execute("ALTER TABLE away RENAME TO idempotency_reservation");
        desk.book(order, AMOUNT);
        assertThat(rows()).isOne();
    }

    /** Reserves the key in a transaction of its own, or claims it in the caller's. */
    private Receipt book(boolean isClaimed) throws Exception {
        return book(isClaimed, AMOUNT);
    }

    private Receipt book(boolean isClaimed, BigDecimal amount) throws Exception {
        if (!isClaimed) {
            return desk.book(order, amount);
        }
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
        transaction.begin();
        try {
            Receipt receipt = desk.book(order, amount);
            transaction.commit();
            return receipt;
        } catch (RuntimeException failure) {
            transaction.rollback();
            throw failure;
        }
    }

    /** The database has lost a commit, as in a failover to a standby that lags. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void successThatTheDatabaseLost_runsAgain_andRedisIsCorrected(boolean isClaimed) throws Exception {
        Receipt lost = book(isClaimed);
        List<String> stale = redis.command("GET", key());
        application.execute("DELETE FROM idempotency_reservation");
        application.execute("DELETE FROM ledger");
        List<Integer> whileRunning = new ArrayList<>();
        during(() -> whileRunning.addAll(states()));

        Receipt again = book(isClaimed);

        assertThat(again).isNotEqualTo(lost);
        assertThat(whileRunning).containsExactly(1);
        assertThat(states()).containsExactly(2);
        assertThat(redis.command("GET", key())).isNotEqualTo(stale);
        assertThat(book(isClaimed)).isEqualTo(again);
        assertThat(rows()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag(BREAKS_A_STORE)
    void completedDuplicate_whileTheDatabaseIsDown_isRejected_andReplayedLater(boolean isClaimed) throws Exception {
        Receipt receipt = book(isClaimed);
        application.execute("ALTER TABLE idempotency_reservation RENAME TO away");

        Class<? extends Exception> rejection =
                isClaimed ? TransactionLostException.class : StoreUnavailableException.class;
        assertThatExceptionOfType(rejection).isThrownBy(() -> book(isClaimed));

        application.execute("ALTER TABLE away RENAME TO idempotency_reservation");
        assertThat(book(isClaimed)).isEqualTo(receipt);
        assertThat(rows()).isOne();
    }

    @Test
    @Tag(BREAKS_A_STORE)
    void redisEmptiedAfterwards_allDeliveriesAreReplayed_andRepairTheirRecords() throws Exception {
        List<Receipt> receipts = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            receipts.add(desk.book(order + i, AMOUNT));
        }
        redis.restart();

        // The first calls may find Redis not yet connected again: they get their results all the same.
        for (int i = 0; i < 20; i++) {
            assertThat(desk.book(order + i, AMOUNT)).isEqualTo(receipts.get(i));
            assertThat(application.bean(Ledger.class).rows(order + i)).isOne();
        }
    }

    @Test
    void claim_ignoresALeftoverRecordOfAnotherPayload() throws Exception {
        List<String> leftover = new ArrayList<>();
        during(() -> {
            leftover.addAll(List.of(key(), redis.command("GET", key()).get(0)));
            throw new IllegalStateException("the first call fails");
        });
        assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> desk.book(order, BigDecimal.ONE));
        application.bean(Steps.class).clear(order);
        redis.command("SET", leftover.get(0), leftover.get(1), "PX", "20000");

        book(true);

        assertThat(rows()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDuplicate_repairsTheRecord(boolean isClaimed) throws Exception {
        Receipt receipt = book(isClaimed);
        redis.command("FLUSHALL");

        assertThat(book(isClaimed)).isEqualTo(receipt);
        assertThat(states()).containsExactly(2);
    }

    @Test
    void runAgain_deletesItsOwnRecordAndNobodyElses() throws Exception {
        desk.job(order);
        assertThat(states()).isEmpty();

        during(() -> putAStranger(60_000));
        desk.job(order);
        assertThat(states()).containsExactly(1);
    }

    /** The clock of Redis was set back: the record of a call that is over would stay for as long as that. */
    @Test
    void aRecordWithMoreTimeThanALease_isNotTrusted() throws Exception {
        List<String> inProgress = new ArrayList<>();
        during(() -> inProgress.addAll(redis.command("GET", key())));
        Receipt receipt = desk.book(order, AMOUNT);
        long aDay = Duration.ofDays(1).toMillis();

        redis.command("SET", key(), inProgress.get(0), "PX", "" + aDay);
        assertThat(desk.book(order, AMOUNT)).isEqualTo(receipt);

        during(() -> {
            redis.command("PEXPIRE", key(), "" + aDay);
            assertThat(isInProgressElsewhere()).isTrue();
        });
        assertThat(rows()).isOne();
    }

    /** The clock was set forward: every lease in Redis ends at once. */
    @Test
    void leasesThatExpireEarlyInRedis_takeNothingFromTheOwner() throws Exception {
        during(() -> {
            redis.command("PEXPIRE", key(), "1");
            redis.command("DEBUG", "SLEEP", "0.01");
            assertThat(isInProgressElsewhere()).isTrue();
        });
        desk.book(order, AMOUNT);
        assertThat(rows()).isOne();
    }
}
