// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.xml.datatype.DatatypeFactory;

import jakarta.xml.ws.Holder;

import io.idempotent.StoreUnavailableException;
import orders.contract.ObjectFactory;
import orders.contract.Order;
import orders.contract.OutOfStockFault;
import orders.contract.PlaceResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;

/** In each case, the client ends with the first result or a truthful error, and the order is booked once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
abstract class RetryCases {
    private final ExecutorService background = Executors.newCachedThreadPool();
    private Database database;
    private Server server;
    private SoapClient soap;
    private EjbClient ejb;
    private String startupLog;
    private String key;
    private String article;

    abstract Server install() throws Exception;

    @BeforeAll
    void start() throws Exception {
        database = new Database();
        server = install();
        server.start(database);
        startupLog = server.log();
        soap = new SoapClient(server.soapUrl());
        ejb = new EjbClient(server.ejbUrl());
    }

    @AfterAll
    void stop() throws Exception {
        background.shutdownNow();
        try (var closed = database) {
            if (server != null) {
                server.kill();
            }
        }
    }

    @BeforeEach
    void addArticle() throws SQLException {
        key = UUID.randomUUID().toString();
        article = UUID.randomUUID().toString();
        database.addStock(article, 100);
    }

    List<Client> clients() {
        return List.of(soap, ejb);
    }

    @Test
    void deployment_hasNoWarning() {
        assertThat(startupLog).contains("io.idempotent").doesNotContain("IDEMPOTENT-");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void retry_isReplayed_andAnotherKeyIsBooked(Client client) throws Exception {
        long first = client.place(key, article, 1);
        long other = client.place(key + "-2", article, 1);

        assertThat(client.place(key, article, 1)).isEqualTo(first);
        assertThat(database.orderNumbers(article)).containsExactlyInAnyOrder(first, other);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void lostResponse_isReplayed(Client client) throws Exception {
        try (var held = database.holdCalls()) {
            Process caller = client.placeInAnotherProcess(key, article);
            try {
                database.awaitHeldCalls(1);
            } finally {
                caller.destroyForcibly().waitFor();
            }
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> database.orderNumbers(article).size() == 1);

        assertRetryEndsWithTheOnlyOrder(client);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void retryWhileTheFirstCallRuns_waitsForItsResult(Client client) throws Exception {
        Future<Long> first;
        Future<Long> retry;
        try (var held = database.holdCalls()) {
            first = background.submit(() -> client.place(key, article, 1));
            database.awaitHeldCalls(1);
            retry = background.submit(() -> client.place(key, article, 1));
            assertThatThrownBy(() -> retry.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        }

        assertThat(retry.get()).isEqualTo(first.get());
        assertThat(database.orderNumbers(article)).containsExactly(first.get());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void retryBeyondTheWaitLimit_isToldToRetry(Client client) throws Exception {
        Future<Long> first;
        try (var held = database.holdCalls()) {
            first = background.submit(() -> client.place(key, article, 1));
            database.awaitHeldCalls(1);
            assertThat(client.refusal(temporaryFailure(client))).isEqualTo("in-progress");
        }

        assertRetryEndsWithTheOnlyOrder(client);
        assertThat(database.orderNumbers(article)).containsExactly(first.get());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void failure_rollsBack_andTheRetryRuns(Client client) throws Exception {
        try (var fault = database.failStatements()) {
            temporaryFailure(client);
        }

        assertThat(database.orderNumbers(article)).isEmpty();
        assertRetryEndsWithTheOnlyOrder(client);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void failedCommit_isNoSuccess_andTheRetryRuns(Client client) throws Exception {
        try (var fault = database.failCommits()) {
            temporaryFailure(client);
        }

        assertThat(database.orderNumbers(article)).isEmpty();
        assertRetryEndsWithTheOnlyOrder(client);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void checkedFault_rollsBack_andReleasesTheKey(Client client) throws Exception {
        article += "-sold-out";
        Exception failure = catchException(() -> client.place(key, article, 1));

        assertThat(failure).isInstanceOfAny(OutOfStockFault.class, OutOfStockException.class);
        assertThat(client.shouldRetry(failure)).isFalse();
        assertThat(database.orderNumbers(article)).isEmpty();

        database.addStock(article, 1);
        assertRetryEndsWithTheOnlyOrder(client);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void databaseOutage_isTemporary(Client client) throws Exception {
        try (var outage = database.outage()) {
            assertThat(client.refusal(temporaryFailure(client))).isEqualTo("unavailable");
        }

        assertRetryEndsWithTheOnlyOrder(client);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void reusedOrMissingKey_isFinal(Client client) throws Exception {
        long number = client.place(key, article, 1);
        Exception reused = catchException(() -> client.place(key, article, 2));
        Exception missing = catchException(() -> client.place(null, article, 1));

        assertThat(client.refusal(reused)).isEqualTo("key-reused");
        assertThat(client.refusal(missing)).isEqualTo("key-missing");
        assertThat(List.of(reused, missing)).noneMatch(client::shouldRetry);
        assertThat(database.orderNumbers(article)).containsExactly(number);
    }

    @Test
    void killedServer_replaysWhatCommitted_andRunsTheRestAgain() throws Exception {
        long bySoap = soap.place(key + "-1", article, 1);
        long byEjb = ejb.place(key + "-2", article, 1);
        Future<Long> cutSoap;
        Future<Long> cutEjb;
        try (var held = database.holdCalls()) {
            cutSoap = background.submit(() -> soap.placeWithRetries(key + "-3", article, 1));
            cutEjb = background.submit(() -> ejb.placeWithRetries(key + "-4", article, 1));
            database.awaitHeldCalls(2);
            server.kill();
        }
        server.start(database);
        List<Long> numbers = List.of(bySoap, byEjb, cutSoap.get(), cutEjb.get());

        assertThat(soap.place(key + "-1", article, 1)).isEqualTo(bySoap);
        assertThat(ejb.place(key + "-2", article, 1)).isEqualTo(byEjb);
        assertThat(database.orderNumbers(article)).containsExactlyInAnyOrderElementsOf(numbers);
    }

    @Test
    void soapRetryInAnotherSpelling_getsBothHoldersOfTheFirstCall() throws Exception {
        place("2030-05-01T12:00:00+02:00", "Ring twice");
        PlaceResponse replay = place("2030-05-01T10:00:00.000Z", "Ring twice");

        assertThat(database.orderNumbers(article)).containsExactly(replay.getNumber());
        assertThat(replay.getConfirmed().getDue()).hasToString("2030-05-01T12:00:00+02:00");
        assertThat(replay.getConfirmed().getNote().getValue()).isEqualTo("Ring twice");
    }

    @Test
    void soapRequestWithAnotherDateOrNote_isRejected() throws Exception {
        place("2030-05-01T10:00:00Z", null);
        Exception otherDate = catchException(() -> place("2030-05-02T10:00:00Z", null));
        Exception otherNote = catchException(() -> place("2030-05-01T10:00:00Z", "Ring twice"));

        assertThat(List.of(otherDate, otherNote)).map(soap::refusal).containsOnly("key-reused");
    }

    @Test
    void ejbRejection_hasItsDelay_andACauseThatNeedsNoClassOfTheServer() throws Exception {
        try (var outage = database.outage()) {
            assertThat(temporaryFailure(ejb)).isInstanceOfSatisfying(StoreUnavailableException.class, rejection -> {
                assertThat(rejection.operation()).isEqualTo("place-order");
                assertThat(rejection.retryAfter()).isPositive();
                assertThat(Stream.iterate(rejection.getCause(), Objects::nonNull, Throwable::getCause))
                        .isNotEmpty()
                        .allMatch(cause -> cause.getClass().getName().startsWith("java."));
            });
        }

        assertRetryEndsWithTheOnlyOrder(ejb);
    }

    private PlaceResponse place(String due, String note) throws Exception {
        var order = new Order();
        order.setArticle(article);
        order.setQuantity(1);
        order.setDue(DatatypeFactory.newInstance().newXMLGregorianCalendar(due));
        order.setNote(new ObjectFactory().createOrderNote(note));
        var number = new Holder<Long>();
        var confirmed = new Holder<Order>();
        soap.port().place(order, number, confirmed, key);
        var response = new PlaceResponse();
        response.setNumber(number.value);
        response.setConfirmed(confirmed.value);
        return response;
    }

    private Exception temporaryFailure(Client client) {
        Exception failure = catchException(() -> client.place(key, article, 1));
        assertThat(failure).matches(client::shouldRetry, "asks for a retry");
        return failure;
    }

    private void assertRetryEndsWithTheOnlyOrder(Client client) throws SQLException {
        long number = client.placeWithRetries(key, article, 1);
        assertThat(database.orderNumbers(article)).containsExactly(number);
    }
}
