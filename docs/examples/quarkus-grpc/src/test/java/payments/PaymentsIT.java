// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import client.PaymentClient;
import client.PaymentClient.Policy;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import payments.Database.Step;
import payments.api.Payment;
import payments.api.PaymentsGrpc;
import payments.api.Receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** Whatever interrupts a payment, the client ends with the receipt of its only booking, or with a truthful error. */
class PaymentsIT {
    private static final Payment PAYMENT = payment(500);

    @AutoClose
    private static Database database;

    @AutoClose
    private static Service service;

    private final String key = UUID.randomUUID().toString();
    private final Attempts attempts = new Attempts();

    /** The network between the client and the service. */
    @AutoClose
    private Relay network;

    @BeforeAll
    static void start() throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        database = new Database();
        service = new Service(database);
        service.start();
    }

    @BeforeEach
    void connect() throws IOException {
        network = new Relay(service.port);
    }

    @AfterEach
    void reset() throws SQLException {
        database.reset();
    }

    @ParameterizedTest
    @EnumSource
    void duplicate_getsTheFirstReceipt_andAnotherKeyItsOwn(Policy policy) throws Exception {
        Receipt first = pay(policy, key, PAYMENT);
        Receipt other = pay(policy, key + "-other", PAYMENT);

        assertThat(pay(policy, key, PAYMENT)).isEqualTo(first);
        assertThat(database.bookings()).containsExactlyInAnyOrder(first.getNumber(), other.getNumber());
    }

    @ParameterizedTest
    @EnumSource
    void lostResponse_isReplayed(Policy policy) throws Exception {
        var call = paymentHeldAt(Step.INSERT, policy);

        commitAndLoseResponse(network);
        network.breakConnections();

        assertOnlyBooking(call.get());
        assertThat(attempts.unavailable()).isNotEmpty();
    }

    @Test
    void retryWhileTheFirstCallRuns_waitsForItsReceipt() throws Exception {
        var call = paymentHeldAt(Step.INSERT, Policy.RETRY);

        network.breakConnections();
        service.awaitDuplicate();
        database.release();

        assertOnlyBooking(call.get());
        assertThat(attempts.unavailable()).hasSize(1);
    }

    @Test
    void hedgeWhileTheFirstCallRuns_waitsForItsReceipt() throws Exception {
        var call = paymentHeldAt(Step.INSERT, Policy.HEDGING);

        service.awaitDuplicate();
        database.release();

        assertOnlyBooking(call.get());
        assertThat(attempts.unavailable()).isEmpty();
    }

    @Test
    void retryThatExceedsTheWaitLimit_isRetried() throws Exception {
        var call = paymentHeldAt(Step.INSERT, Policy.RETRY);

        network.breakConnections();
        awaitRejection("in-progress");
        database.release();

        assertOnlyBooking(call.get());
    }

    @ParameterizedTest
    @CsvSource({"INSERT, RETRY", "INSERT, HEDGING", "COMMIT, RETRY", "COMMIT, HEDGING"})
    void failedStep_runsAgain(Step step, Policy policy) throws Exception {
        database.failOnce(step);

        assertOnlyBooking(pay(policy, key, PAYMENT));
        assertThat(database.tries()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void commitWhoseConfirmationIsLost_isReplayed(Policy policy) throws Exception {
        var call = paymentHeldAt(Step.COMMIT, policy);

        commitAndLoseResponse(database.network);
        database.network.breakConnections();

        assertOnlyBooking(call.get());
    }

    @Test
    void shortOutageDuringTheCall_isRetried() throws Exception {
        var call = paymentHeldAt(Step.INSERT, Policy.RETRY);

        database.network.beginOutage();
        database.release();
        awaitRejection("unavailable");
        database.network.endOutage();

        assertOnlyBooking(call.get());
    }

    @ParameterizedTest
    @EnumSource
    void longOutage_endsWithUnavailable_andALaterCallBooks(Policy policy) throws Exception {
        database.network.beginOutage();

        assertThatThrownBy(() -> pay(policy, key, PAYMENT)).hasMessageStartingWith("UNAVAILABLE: unavailable");
        assertThat(database.bookings()).isEmpty();

        database.network.endOutage();
        assertOnlyBooking(pay(Policy.RETRY, key, PAYMENT));
    }

    @ParameterizedTest
    @EnumSource
    void killBeforeTheCommit_runsAgain(Policy policy) throws Exception {
        var call = paymentHeldAt(Step.INSERT, policy);

        service.kill();
        database.release();
        assertThat(database.bookings()).isEmpty();
        service.start();

        assertOnlyBooking(call.get());
    }

    @Test
    void killAfterTheCommit_isReplayed() throws Exception {
        var call = paymentHeldAt(Step.INSERT, Policy.RETRY);

        commitAndLoseResponse(network);
        service.kill();
        network.breakConnections();
        service.start();

        assertOnlyBooking(call.get());
    }

    @ParameterizedTest
    @EnumSource
    void invalidPayment_isFinal_andReleasesItsKey(Policy policy) throws Exception {
        assertThatThrownBy(() -> pay(policy, key, payment(-1)))
                .hasMessageStartingWith("INVALID_ARGUMENT: A payment needs");

        assertOnlyBooking(pay(Policy.RETRY, key, PAYMENT));
    }

    @ParameterizedTest
    @EnumSource
    void reusedKey_isFinal(Policy policy) throws Exception {
        Receipt first = pay(policy, key, PAYMENT);

        assertThatThrownBy(() -> pay(policy, key, payment(501))).hasMessageStartingWith("INVALID_ARGUMENT: key-reused");
        assertOnlyBooking(first);
    }

    @Test
    void missingKey_isFinal() throws Exception {
        ManagedChannel channel = target().build();
        try {
            assertThatThrownBy(() -> PaymentsGrpc.newBlockingStub(channel).pay(PAYMENT))
                    .hasMessageStartingWith("INVALID_ARGUMENT: key-missing");
        } finally {
            channel.shutdownNow();
        }
        assertThat(database.bookings()).isEmpty();
    }

    private static Payment payment(long cents) {
        return Payment.newBuilder().setAccount("A-1").setCents(cents).build();
    }

    private ManagedChannelBuilder<?> target() {
        return ManagedChannelBuilder.forAddress("127.0.0.1", network.port())
                .usePlaintext()
                .intercept(attempts);
    }

    private Receipt pay(Policy policy, String key, Payment payment) throws IOException {
        try (PaymentClient client = new PaymentClient(target(), policy)) {
            return client.pay(key, payment);
        }
    }

    /** Starts a payment, and returns when its first attempt waits at this step. */
    private Future<Receipt> paymentHeldAt(Step step, Policy policy) throws SQLException {
        database.hold(step);
        FutureTask<Receipt> call = new FutureTask<>(() -> pay(policy, key, PAYMENT));
        new Thread(call).start();
        database.awaitHeldBooking();
        return call;
    }

    private static void commitAndLoseResponse(Relay relay) throws SQLException {
        relay.loseResponses();
        database.release();
        await().until(() -> !database.bookings().isEmpty());
    }

    private void awaitRejection(String reason) {
        await().untilAsserted(() -> assertThat(attempts.unavailable()).anyMatch(text -> text.startsWith(reason)));
    }

    private static void assertOnlyBooking(Receipt receipt) throws SQLException {
        assertThat(database.bookings()).containsExactly(receipt.getNumber());
    }
}
