// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

import java.io.InterruptedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

import io.idempotent.IdempotencyException;
import io.idempotent.NotATimeout;
import io.idempotent.internal.support.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether work may still be running after an exception, because something stopped waiting for the method, or
 * the method stopped waiting for a remote system. The whole chain of causes is examined.
 *
 * <p>Each library has its own timeout exceptions, so any class whose name suggests a timeout is taken for one. A wrong
 * guess only keeps a key locked until its lease expires, whereas a missed timeout can charge a customer twice. A
 * timeout is therefore considered harmless only if an exception listed in this class proves that nothing is running, or
 * if the application declares it with {@link NotATimeout}.
 */
public final class TimeoutClassifier {
    private static final List<String> TIMEOUT_WORDS = List.of("timeout", "timedout", "deadlineexceeded");

    /**
     * The exceptions, including their subclasses, which prove that no work is still running. They are listed by name,
     * since most of them need not be on the class path.
     */
    private static final Set<String> NOTHING_RUNNING = Set.of(
            // These exceptions come from the database, whose rollback undoes the work.
            "java.sql.SQLException",
            "jakarta.persistence.LockTimeoutException",
            "jakarta.persistence.QueryTimeoutException",
            // These exceptions mean that no connection was made, so no request was sent.
            "java.net.ConnectException",
            "java.net.http.HttpConnectTimeoutException",
            "org.apache.http.conn.ConnectTimeoutException",
            "org.apache.hc.client5.http.ConnectTimeoutException",
            // These exceptions mean that a pooled connection or an EJB was not available in time, so the work never
            // started.
            "org.apache.hc.core5.http.ConnectionRequestTimeoutException",
            "reactor.netty.internal.shaded.reactor.pool.PoolAcquireTimeoutException",
            "jakarta.ejb.ConcurrentAccessTimeoutException",
            // This exception means that the library rejected a nested idempotent call.
            IdempotencyException.class.getName());

    /**
     * The exceptions that can be thrown either before or after a request is sent. Each is mapped to the message
     * prefixes which show that nothing was sent. The prefixes are those of the JDK, OkHttp and Redisson.
     */
    private static final Map<String, List<String>> NOT_SENT = Map.of(
            "java.net.SocketTimeoutException", List.of("connect timed out", "failed to connect"),
            "org.redisson.client.RedisTimeoutException", List.of("unable to acquire connection"));

    private TimeoutClassifier() {}

    public static boolean mayStillRun(@Nullable Throwable failure) {
        List<Throwable> chain = Problem.causes(failure).toList();
        return chain.stream().anyMatch(TimeoutClassifier::isCancellation)
                || (chain.stream().anyMatch(TimeoutClassifier::isTimeout)
                        && chain.stream().noneMatch(TimeoutClassifier::provesNothingRuns));
    }

    private static boolean isCancellation(Throwable failure) {
        return failure instanceof InterruptedException || failure instanceof CancellationException;
    }

    /** Returns whether the exception is a timeout, judging by its class or, as gRPC reports it, by its message. */
    private static boolean isTimeout(Throwable failure) {
        return isTimeout(failure.getClass()) || message(failure).startsWith("deadline_exceeded");
    }

    private static boolean isTimeout(Class<?> type) {
        return hierarchy(type)
                .takeWhile(each -> !each.isAnnotationPresent(NotATimeout.class))
                .anyMatch(each -> each == InterruptedIOException.class || isNamedLikeATimeout(each));
    }

    private static boolean isNamedLikeATimeout(Class<?> type) {
        return TIMEOUT_WORDS.stream().anyMatch(type.getSimpleName().toLowerCase(Locale.ROOT)::contains);
    }

    private static boolean provesNothingRuns(Throwable failure) {
        return isAnyOf(failure.getClass(), NOTHING_RUNNING)
                || NOT_SENT.getOrDefault(failure.getClass().getName(), List.of()).stream()
                        .anyMatch(message(failure)::startsWith);
    }

    /** Returns whether the class or one of its superclasses has one of the given names. */
    private static boolean isAnyOf(Class<?> type, Set<String> names) {
        return hierarchy(type).map(Class::getName).anyMatch(names::contains);
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != Object.class, Class::getSuperclass);
    }

    /**
     * Returns the message in lower case, or an empty string if it is missing or an overridden {@code getMessage}
     * throws.
     */
    private static String message(Throwable failure) {
        try {
            return Optional.ofNullable(failure.getMessage()).orElse("").toLowerCase(Locale.ROOT);
        } catch (RuntimeException none) {
            return "";
        }
    }
}
