// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.idempotent.internal.redis.Scripts.Step;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.settings.Warnings;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.FastThreadLocalThread;
import org.jspecify.annotations.Nullable;
import org.redisson.RedissonKeys;
import org.redisson.RedissonObject;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisClient;
import org.redisson.client.RedisNoScriptException;
import org.redisson.client.codec.ByteArrayCodec;
import org.redisson.connection.ConnectionManager;
import org.redisson.connection.MasterSlaveEntry;

/**
 * Brings steps to the master of their record's slot, never to a replica: over a connection that all callers share, or by
 * Redisson's own {@link RScript}. The latter takes whatever has no clear reply on the former: it connects, loads scripts,
 * follows slots that moved, and sends again what it got no reply to. So every step may run twice. Thread-safe.
 */
final class RedisSender implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private static final int MAX_RETRIES = 10;
    private static final String OTHER_INTERNALS = "the client has unknown internals: ";

    private final RScript scripts;
    private final Settings.Sharing sharing;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final BiFunction<RedisClient, String, SharedConnection> opening;
    private final Map<RedisClient, SharedConnection> connections = new ConcurrentHashMap<>();
    private volatile @Nullable ConnectionManager nodes;

    /** Set by the first reply: only RScript connects the client. */
    private volatile boolean isConnected;

    RedisSender(
            RedissonClient client,
            Settings.Sharing sharing,
            BiFunction<RedisClient, String, SharedConnection> opening) {
        this.scripts = client.getScript(ByteArrayCodec.INSTANCE);
        this.sharing = sharing;
        this.opening = opening;
        if (sharing != Settings.Sharing.NEVER) {
            findNodes(client);
        }
    }

    private void findNodes(RedissonClient client) {
        try {
            String name = "idempotent";
            // Not by the mapper itself, which Redisson 3 and 4 keep in different places.
            boolean isMapped =
                    !((RedissonObject) client.getBucket(name)).getRawName().equals(name);
            if (isMapped) {
                fallBack("it would bypass the client's nameMapper");
            } else {
                nodes = ((RedissonKeys) client.getKeys()).getConnectionManager();
            }
        } catch (LinkageError | RuntimeException other) {
            fallBack(OTHER_INTERNALS + other.getClass().getName());
        }
    }

    private void fallBack(String reason) {
        nodes = null;
        if (hasWarned.compareAndSet(false, true)) {
            Warnings.log(
                    new Problem(
                            Message.SHARED_CONNECTION_UNUSED,
                            "idempotent.redis.shared-connection",
                            "the shared connection is not used, because " + reason
                                    + ". Calls use Redisson's RScript, which is as safe, but"
                                    + " slower with many callers; set idempotent.redis.shared-connection=false to accept that"));
        }
    }

    /** Sends a step. If its future is not {@link #settled}, it may end without a reply. */
    CompletableFuture<@Nullable List<?>> send(Step step) {
        return withoutThreadLocals(() -> {
            SharedConnection connection = connection(step);
            CompletableFuture<@Nullable List<?>> shared = connection == null ? null : connection.send(step);
            return shared == null ? byScript(step) : shared;
        });
    }

    /** Retries a step through RScript if the shared connection gave no clear reply. */
    CompletableFuture<@Nullable List<?>> settled(Step step, CompletableFuture<@Nullable List<?>> sent, long until)
            throws InterruptedException, ExecutionException, TimeoutException {
        return sent instanceof SharedConnection.PendingStep shared && shared.await(until) == null
                ? byScript(step)
                : sent;
    }

    /** Sends many steps at once. Each reply or failure is its own; their order is that of the steps. */
    List<CompletableFuture<@Nullable List<?>>> sendAll(List<Step> steps, long until) {
        List<CompletableFuture<@Nullable List<?>>> all = new ArrayList<>();
        steps.forEach(step -> all.add(send(step)));
        for (int i = 0; i < all.size(); i++) {
            try {
                all.set(i, settled(steps.get(i), all.get(i), until));
            } catch (InterruptedException | ExecutionException | TimeoutException failure) {
                all.set(i, CompletableFuture.failedFuture(unwrapped(failure)));
            }
        }
        return all;
    }

    /** Redisson connects at the first command, on the caller's thread, and may swallow its interrupt flag then. */
    CompletableFuture<@Nullable List<?>> byScript(Step step) {
        boolean interrupted = Thread.currentThread().isInterrupted();
        try {
            return withoutThreadLocals(() -> retryOnNoScript(() -> eval(step))).thenApply(reply -> {
                isConnected = true;
                return step.checked(reply);
            });
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Netty keeps what it learns about handlers with the thread that connects. A server's thread outlives the application,
     * whose classes it would hold. Those caches can only be removed together with the application's own thread locals,
     * so they stay if the thread had any before.
     */
    private static <T> T withoutThreadLocals(Supplier<T> sending) {
        boolean hadSome = Thread.currentThread() instanceof FastThreadLocalThread || FastThreadLocal.size() > 0;
        try {
            return sending.get();
        } finally {
            if (!hadSome) {
                FastThreadLocal.removeAll();
            }
        }
    }

    /**
     * Repeats a step whose script was not found, which therefore did nothing. Redisson loads a script that a node does
     * not know and asks once more; a flush may come between the two, and another one after that.
     */
    static CompletableFuture<Object> retryOnNoScript(Supplier<CompletableFuture<Object>> eval) {
        return retryOnNoScript(eval, MAX_RETRIES);
    }

    private static CompletableFuture<Object> retryOnNoScript(Supplier<CompletableFuture<Object>> eval, int retries) {
        CompletableFuture<Object> reply = eval.get();
        return reply.exceptionallyCompose(failure -> retries > 0 && unwrapped(failure) instanceof RedisNoScriptException
                ? retryOnNoScript(eval, retries - 1)
                : reply);
    }

    private CompletableFuture<Object> eval(Step step) {
        return scripts.<Object>evalAsync(
                        RScript.Mode.READ_WRITE,
                        step.script().text(),
                        RScript.ReturnType.VALUE,
                        List.copyOf(step.names()),
                        step.arguments().toArray())
                .toCompletableFuture();
    }

    private @Nullable SharedConnection connection(Step step) {
        ConnectionManager manager = nodes;
        if (manager == null || !isConnected) {
            return null;
        }
        try {
            String name = step.names().get(0);
            MasterSlaveEntry entry = manager.getWriteEntry(manager.calcSlot(name));
            return entry == null ? null : connection(entry.getClient(), name);
        } catch (LinkageError other) {
            fallBack(OTHER_INTERNALS + other.getClass().getName());
            return null;
        }
    }

    private @Nullable SharedConnection connection(RedisClient node, String name) {
        SharedConnection present = connections.get(node);
        if (present != null && !present.isToBeReplaced()) {
            return present;
        }
        Optional<String> obstacle =
                sharing == Settings.Sharing.ALWAYS ? Optional.empty() : SharingCheck.obstacle(node.getConfig());
        if (obstacle.isPresent()) {
            fallBack(obstacle.get());
            return null;
        }
        connections.keySet().removeIf(RedisClient::isShutdown);
        return connections.compute(node, (same, latest) -> {
            if (latest != null && !latest.isToBeReplaced()) {
                return latest;
            }
            if (latest != null) {
                latest.end();
            }
            return opening.apply(node, name);
        });
    }

    /** Steps use RScript from now on. */
    @Override
    public void close() {
        nodes = null;
        connections.values().forEach(SharedConnection::end);
    }

    /**
     * What went wrong, without the wrappers that futures put around it. The caller's interrupt flag, which the exception took
     * away, is set again; only a VirtualMachineError is rethrown.
     */
    static Throwable unwrapped(Throwable failure) {
        if (failure instanceof VirtualMachineError fatal) {
            throw fatal;
        }
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        Throwable cause = failure.getCause();
        boolean isWrapper = failure instanceof ExecutionException || failure instanceof CompletionException;
        return isWrapper && cause != null ? unwrapped(cause) : failure;
    }

    /** Notes a failure by its type only: Redisson's messages name the record. */
    static void debug(String message, Throwable failure) {
        Throwable cause = unwrapped(failure);
        LOG.log(
                System.Logger.Level.DEBUG,
                () -> message + ": " + cause.getClass().getName());
    }
}
