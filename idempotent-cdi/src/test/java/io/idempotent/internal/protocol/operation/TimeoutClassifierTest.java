// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import jakarta.ejb.ConcurrentAccessTimeoutException;
import jakarta.persistence.LockTimeoutException;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.QueryTimeoutException;

import io.idempotent.NotATimeout;
import io.idempotent.StoreUnavailableException;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.timeout.ReadTimeoutException;
import org.eclipse.microprofile.faulttolerance.exceptions.BulkheadException;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.redisson.client.RedisResponseTimeoutException;
import org.redisson.client.RedisTimeoutException;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which exceptions of common libraries mean that remote work may still be running. */
class TimeoutClassifierTest {

    /** Imitates the exception of gRPC, which is not a dependency. */
    private static final class StatusRuntimeException extends RuntimeException {
        StatusRuntimeException(String status) {
            super(status);
        }
    }

    /** Imitates the exception of the AWS SDK. */
    private static final class ApiCallTimeoutException extends RuntimeException {}

    /** The name of this application exception contains "Connect", but the request may have been sent. */
    private static final class PaymentConnectorTimeoutException extends RuntimeException {
        PaymentConnectorTimeoutException(Throwable cause) {
            super(cause);
        }
    }

    private static final class BlockchainTimeoutException extends RuntimeException {}

    private static final class OrderQueryTimeoutException extends RuntimeException {}

    private static final class NoSqlException extends RuntimeException {
        NoSqlException(Throwable cause) {
            super(cause);
        }
    }

    /** Imitates the exception of Resilience4j. */
    private static final class CallNotPermittedException extends RuntimeException {}

    @NotATimeout
    private static class OfferTimeoutException extends TimeoutException {}

    private static final class SpecialOfferException extends OfferTimeoutException {}

    private static final class OfferServerTimeoutException extends OfferTimeoutException {}

    static Stream<Throwable> remoteSideMayBeRunning() {
        return Stream.of(
                new OfferServerTimeoutException(),
                new OfferTimeoutException().initCause(new SocketTimeoutException("Read timed out")),
                new InterruptedException(),
                new CancellationException(),
                new TimeoutException(),
                new ExecutionException(new TimeoutException()),
                new SocketTimeoutException("Read timed out"),
                new HttpTimeoutException("request timed out"),
                new InterruptedIOException("timeout"), // OkHttp throws this if a whole call times out.
                ReadTimeoutException.INSTANCE,
                new org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException(),
                new RedisResponseTimeoutException("Redis server response timeout (3000 ms) occured"),
                new StatusRuntimeException("DEADLINE_EXCEEDED: deadline exceeded after 0.9s"),
                new ApiCallTimeoutException(),
                new PaymentConnectorTimeoutException(new SocketTimeoutException("Read timed out")),
                new PaymentConnectorTimeoutException(null),
                new BlockchainTimeoutException(),
                new OrderQueryTimeoutException(),
                new NoSqlException(new SocketTimeoutException("Read timed out")),
                new TimeoutException("Connector gave no reply"),
                new SocketTimeoutException("Connection timed out (Read failed)"),
                // A JAX-RS client wraps the timeout, and the application wraps it again.
                new IllegalStateException(new RuntimeException(new SocketTimeoutException("Read timed out"))));
    }

    @ParameterizedTest
    @MethodSource("remoteSideMayBeRunning")
    void timeoutOfARemoteSide_leavesTheEffectUnknown(Throwable failure) {
        assertThat(TimeoutClassifier.mayStillRun(failure)).isTrue();
    }

    static Stream<Throwable> nothingIsRunning() {
        return Stream.of(
                // After a database timeout, the rollback undoes the work.
                new SQLTimeoutException("canceling statement due to user request"),
                new SQLException("I/O error", new SocketTimeoutException("Read timed out")),
                new PersistenceException(new SQLTimeoutException()),
                new QueryTimeoutException(),
                new LockTimeoutException(),
                // No connection was available.
                new SQLTransientConnectionException("HikariPool-1 - Connection is not available, request timed out"),
                new SQLException("Sorry, acquisition timeout!"), // Agroal
                new RedisTimeoutException("Unable to acquire connection! Increase connection pool size"),
                new ConcurrentAccessTimeoutException(),
                // No connection was made.
                new ConnectException("Connection refused"),
                new HttpConnectTimeoutException("HTTP connect timed out"),
                new SocketTimeoutException("Connect timed out"),
                new SocketTimeoutException("failed to connect to /10.0.0.1 (port 80) after 10000ms"), // OkHttp
                new ConnectTimeoutException("connection timed out after 10000 ms"),
                new PaymentConnectorTimeoutException(new ConnectException("Connection refused")),
                // The call never began.
                new CircuitBreakerOpenException("pay circuit breaker is open"),
                new BulkheadException("pay rejected from bulkhead"),
                new CallNotPermittedException(),
                new CompletionException(new CircuitBreakerOpenException()),
                new StoreUnavailableException("pay", Duration.ofSeconds(1), new TimeoutException()),
                // No timeout at all.
                new OfferTimeoutException(),
                new CompletionException(new SpecialOfferException()),
                new IllegalStateException("no stock"));
    }

    @ParameterizedTest
    @MethodSource("nothingIsRunning")
    void everythingElse_isAnEndThatIsKnown(Throwable failure) {
        assertThat(TimeoutClassifier.mayStillRun(failure)).isFalse();
    }
}
