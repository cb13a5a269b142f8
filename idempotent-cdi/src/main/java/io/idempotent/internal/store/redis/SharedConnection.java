// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import io.idempotent.internal.store.redis.Scripts.Step;
import io.idempotent.internal.support.background.DaemonThreads;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;
import org.redisson.client.RedisClient;

/**
 * A connection to one Redis node that all callers share. Callers put their requests ({@link Step}) into a queue, and
 * the connection's I/O thread sends whatever is queued as one batch ({@link Flush}). While that thread reads replies
 * and wakes callers, the next requests queue up. So commands are pipelined without a timer, and no caller waits for a
 * batch to fill.
 *
 * <p>Replies can be matched to requests only by their order. To verify the match, each batch ends with a {@code PING}
 * with a sequence number, and no caller gets its reply until Redis has echoed that number. Any error closes the
 * connection: malformed bytes, an unexpected reply, a wrong number, a failed write or a read timeout. All pending
 * requests then end without a reply, although Redis may have run them, and the connection is replaced.
 *
 * <p>Redisson opens the connection, so that its settings for TLS, passwords and timeouts apply. This class then removes
 * Redisson's Netty handlers. Thread-safe.
 */
class SharedConnection extends ByteToMessageDecoder {
    static final int MAX_PENDING = 20_000;

    /**
     * The pending requests are divided into about this many batches. Redis can then work on one batch while the
     * application's threads process the replies to another.
     */
    private static final int PARTS = 4;

    private static final int MIN_BATCH = 16;
    private static final int MAX_BATCH = 128;

    private static final int CHECKS_PER_TIMEOUT = 16;
    private static final int MAX_IDLE_CHECKS = 3;
    private static final int CHECKS_WHILE_CONNECTING = 128;
    private static final Duration MAX_CHECK_INTERVAL = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private static final byte[] PROBE = Scripts.ascii("probe");

    final Queue<Flush> inFlight = new ConcurrentLinkedQueue<>();
    private final Queue<PendingStep> unsent = new ConcurrentLinkedQueue<>();
    private final byte[] nonce = Scripts.ascii(UUID.randomUUID().toString());
    private final long checkNanos;
    private final long openingNanos;
    private final long retryNanos;
    private final long begin = System.nanoTime();
    private final AtomicBoolean isFlushComing = new AtomicBoolean();
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong replied = new AtomicLong();
    private final AtomicLong flushes = new AtomicLong();
    private final AtomicLong reads = new AtomicLong();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Runnable flush = this::flush;
    private volatile @Nullable Channel channel;
    private volatile boolean isReady;
    private volatile boolean hasSetGet;

    /**
     * Creates an instance that is not connected yet.
     *
     * @param checkInterval how often a waiting caller checks that replies arrive; three checks in a row without any
     *     reply close the connection
     * @param retry the backoff before a failed connection is replaced
     */
    SharedConnection(Duration checkInterval, Duration retry) {
        this.checkNanos = checkInterval.toNanos();
        this.openingNanos = checkInterval.multipliedBy(CHECKS_WHILE_CONNECTING).toNanos();
        this.retryNanos = retry.toNanos();
    }

    /**
     * Creates a connection to a Redis node, and starts to connect in the background, which may fail. A caller that
     * waits for a reply checks at intervals whether the connection still receives any data. The interval is a fraction
     * of the caller's {@code timeout}, so that a dead connection is noticed before the caller gives up.
     */
    static SharedConnection to(RedisClient node, String name, Duration timeout) {
        Duration checkInterval = timeout.dividedBy(CHECKS_PER_TIMEOUT);
        return new SharedConnection(
                        checkInterval.compareTo(MAX_CHECK_INTERVAL) < 0 ? checkInterval : MAX_CHECK_INTERVAL, RETRY)
                .startConnecting(node, name);
    }

    /**
     * Starts to connect, and returns this instance. It connects on one of Redisson's threads, because Netty leaves
     * references to the application's classes in the thread that connects.
     *
     * @param name the Redis key of any record on that node
     */
    final SharedConnection startConnecting(RedisClient node, String name) {
        try {
            node.getConfig().getGroup().execute(() -> connect(node, name));
        } catch (RejectedExecutionException stopped) {
            end();
        }
        return this;
    }

    private void connect(RedisClient node, String name) {
        var _ = node.connectAsync().whenComplete((made, failure) -> {
            if (failure == null) {
                take(made.getChannel(), name);
            } else {
                end();
            }
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Nothing has to wait for the channel to close.
    private void take(Channel made, String name) {
        channel = made;
        if (isClosed()) {
            made.close();
        } else {
            made.eventLoop().execute(() -> sendHandshake(made, name));
        }
    }

    /**
     * Takes over a channel that Redisson has opened: replaces Redisson's Netty handlers with this object, and sends a
     * {@code PING} with a random value. The connection is ready when Redis echoes that value, because by then all
     * replies to Redisson's own commands have arrived.
     */
    private void sendHandshake(Channel made, String name) {
        new DaemonThreads("redis").newThread(() -> watch(made)).start();
        List<ChannelHandler> former = List.copyOf(made.pipeline().toMap().values());
        made.pipeline().addLast(this);
        former.stream().filter(handler -> !(handler instanceof SslHandler)).forEach(made.pipeline()::remove);
        ByteBuf out = made.alloc().buffer();
        probeSetGet(out, name);
        Resp.write(out, "PING", nonce);
        made.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    /**
     * Runs the watchdog thread, which periodically wakes all callers that wait for a reply. A woken caller can check
     * whether it has waited too long, so it need not set a timer when it begins to wait. That saves a tenth of a call's
     * time under load. If this thread ends, it closes the connection, so that no caller waits for ever.
     */
    private void watch(Channel open) {
        try {
            while (open.isOpen() && !closed.await(checkNanos, TimeUnit.NANOSECONDS)) {
                wakeCallers();
            }
        } catch (InterruptedException stopped) {
            RedisSender.debug("The shared connection is closed", stopped);
        } finally {
            end();
        }
    }

    void wakeCallers() {
        unsent.forEach(PendingStep::wake);
        inFlight.forEach(sent -> sent.steps.forEach(PendingStep::wake));
    }

    /**
     * Writes commands that test whether the Redis node supports {@code SET … NX GET}, which reserves a key and returns
     * any existing record in one command. Redis 6.2 rejects that command. The test also requires the existing value in
     * the reply. A server that returned nil instead would make every key look new, so every duplicate would run.
     */
    private static void probeSetGet(ByteBuf out, String name) {
        // The test key is built from a record's Redis key. It has the same prefix, so that Redis' access rules allow
        // it, and the same cluster slot, so that it belongs to this node.
        String key = name + ":probe:{" + name + "}";
        Resp.write(out, "SET", key, PROBE, "PX", "1000");
        Resp.write(out, "SET", key, "", "NX", "GET", "PX", "1000");
        Resp.write(out, "DEL", key);
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /**
     * Returns whether a new connection should replace this one. That is the case if this one is closed and the delay
     * before reconnecting has passed, or if it has taken too long to connect.
     */
    final boolean isToBeReplaced() {
        return (isClosed() || !isReady) && System.nanoTime() - begin > (isClosed() ? retryNanos : openingNanos);
    }

    /**
     * The future reply to one request on this connection. It completes with null if the connection closed first, if
     * Redis replied with an error, or if a reserved record was gone before it could be read.
     */
    final class PendingStep extends CompletableFuture<@Nullable List<?>> {
        private final Step step;
        private volatile @Nullable Thread waiter;

        PendingStep(Step step) {
            this.step = step;
        }

        void reply(@Nullable List<?> reply) {
            complete(reply);
            wake();
        }

        void wake() {
            LockSupport.unpark(waiter);
        }

        /**
         * Waits for Redis' reply until the deadline. Meanwhile it checks at intervals whether the connection receives
         * any data at all. After several checks in a row without data, it closes the connection and returns null.
         * Checks are counted instead of time, so a long pause of the whole process counts only once.
         *
         * <p>The first wait has no timer: the reply ends it, or the watchdog thread that periodically wakes all
         * callers.
         *
         * @throws TimeoutException if the deadline passes while the connection still counts as alive
         */
        @Nullable
        List<?> await(long until) throws InterruptedException, ExecutionException, TimeoutException {
            waiter = Thread.currentThread();
            if (!isDone() && until - System.nanoTime() > checkNanos) {
                LockSupport.park(this);
            }
            waiter = null;
            return isDone() ? get() : awaitWithChecks(until);
        }

        private @Nullable List<?> awaitWithChecks(long until)
                throws InterruptedException, ExecutionException, TimeoutException {
            int idleChecks = 0;
            while (idleChecks < MAX_IDLE_CHECKS) {
                long before = reads.get();
                long left = until - System.nanoTime();
                try {
                    return get(Math.min(left, checkNanos), TimeUnit.NANOSECONDS);
                } catch (TimeoutException late) {
                    if (left < checkNanos) {
                        throw late;
                    }
                    idleChecks = reads.get() == before ? idleChecks + 1 : 0;
                }
            }
            end();
            return get();
        }
    }

    /** A batch of requests that are written to Redis together, and the replies that have arrived for them so far. */
    static final class Flush {
        private final List<PendingStep> steps;
        private final byte[] number;
        private final boolean hasSetGet;
        private final int expectedReplies;
        private final List<@Nullable Object> replies;

        Flush(List<PendingStep> steps, long number, boolean hasSetGet) {
            this.hasSetGet = hasSetGet;
            this.steps = steps;
            this.number = Scripts.ascii(Long.toString(number));
            int sum = 0;
            for (PendingStep waiting : steps) {
                sum += waiting.step.replies(hasSetGet);
            }
            this.expectedReplies = sum;
            this.replies = new ArrayList<>(sum + 1);
        }

        void write(ByteBuf out) {
            for (PendingStep waiting : steps) {
                waiting.step.write(out, hasSetGet);
            }
            Resp.write(out, "PING", number);
        }

        boolean isComplete() {
            return replies.size() > expectedReplies;
        }

        /**
         * Passes each reply to its waiting caller. It first checks the batch's sequence number and all replies, so that
         * no caller gets another caller's reply.
         */
        void reply() {
            if (!(replies.get(replies.size() - 1) instanceof byte[] last && Arrays.equals(last, number))) {
                throw new IllegalStateException("Redis gave another number back");
            }
            List<@Nullable List<?>> results = new ArrayList<>(steps.size());
            int from = 0;
            for (PendingStep waiting : steps) {
                results.add(waiting.step.combined(replies, from, hasSetGet));
                from += waiting.step.replies(hasSetGet);
            }
            for (int i = 0; i < results.size(); i++) {
                steps.get(i).reply(results.get(i));
            }
        }

        void abandonSteps() {
            steps.forEach(waiting -> waiting.reply(null));
        }
    }

    /**
     * Queues a request for sending to Redis, and returns its future reply. Returns null if the connection is not open.
     *
     * @throws RejectedExecutionException if too many requests are already waiting
     */
    final @Nullable PendingStep send(Step step) {
        Channel open = channel;
        if (open == null || !isReady || isClosed()) {
            return null;
        }
        if (taken.incrementAndGet() - replied.get() > MAX_PENDING) {
            taken.decrementAndGet();
            throw new RejectedExecutionException("More than " + MAX_PENDING + " steps wait for Redis");
        }
        PendingStep waiting = new PendingStep(step);
        unsent.add(waiting);
        if (isClosed()) {
            waiting.complete(null);
        } else if (!isFlushComing.get() && isFlushComing.compareAndSet(false, true)) {
            flushSoon(open);
        }
        return waiting;
    }

    private void flushSoon(Channel open) {
        try {
            open.eventLoop().execute(flush);
        } catch (RejectedExecutionException stopped) {
            end();
        }
    }

    /**
     * Sends all queued requests to Redis in batches. A request is added to {@code inFlight} before it is removed from
     * {@code unsent}. If the connection closes meanwhile, {@link #end()} therefore finds the request in one of the two
     * queues, and can wake its caller.
     */
    private void flush() {
        isFlushComing.set(false);
        Channel open = channel;
        while (open != null && !isClosed() && !unsent.isEmpty()) {
            Flush next = new Flush(nextSteps(), flushes.incrementAndGet(), hasSetGet);
            inFlight.add(next);
            for (int i = 0; i < next.steps.size(); i++) {
                unsent.remove();
            }
            ByteBuf out = open.alloc().buffer();
            try {
                next.write(out);
            } catch (Throwable unwritten) {
                out.release();
                end();
                throw unwritten;
            }
            open.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }
    }

    private List<PendingStep> nextSteps() {
        long batchSize = Math.clamp((taken.get() - replied.get()) / PARTS, MIN_BATCH, MAX_BATCH);
        List<PendingStep> first = new ArrayList<>();
        for (PendingStep waiting : unsent) {
            if (first.size() == batchSize) {
                break;
            }
            first.add(waiting);
        }
        return first;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The reply is compared with a marker.
    protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (isClosed()) {
            in.skipBytes(in.readableBytes());
            return;
        }
        Object reply = Resp.read(in);
        if (reply == Resp.INCOMPLETE) {
            return;
        }
        if (isReady) {
            handleReply(reply);
        } else if (reply instanceof byte[] text) {
            if (Arrays.equals(text, PROBE)) {
                hasSetGet = true;
            }
            isReady = Arrays.equals(text, nonce);
        }
    }

    private void handleReply(@Nullable Object reply) {
        Flush first = inFlight.element();
        first.replies.add(reply);
        if (first.isComplete()) {
            first.reply();
            inFlight.remove();
            replied.addAndGet(first.steps.size());
            // One batch is complete, so send the requests that have queued up meanwhile, before reading the replies to
            // other batches. If sending waited for all replies, the requests of all callers would gather in a single
            // batch. Redis would then be idle while that batch and its replies cross the network.
            if (!unsent.isEmpty()) {
                flush();
            }
        }
    }

    @Override
    public final void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        reads.incrementAndGet();
        super.channelRead(context, message);
    }

    @Override
    public final void channelInactive(ChannelHandlerContext context) throws Exception {
        end();
        super.channelInactive(context);
    }

    /** Any protocol error closes the connection. */
    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable outOfStep) {
        RedisSender.debug("The shared connection is closed", outOfStep);
        end();
    }

    /** Closes the connection, and ends all pending requests without a reply. Any thread may call this method. */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing has to wait for the channel to close.
    void end() {
        closed.countDown();
        abandonSteps();
        Channel open = channel;
        if (open != null) {
            open.close();
        }
    }

    /**
     * Completes all pending requests with null, which tells their callers that no reply will come. The requests stay in
     * their queues, because replies are matched to requests by position. If a request were removed, a reply that is
     * being read right now could go to the wrong one.
     */
    final void abandonSteps() {
        unsent.forEach(waiting -> waiting.reply(null));
        inFlight.forEach(Flush::abandonSteps);
    }
}
