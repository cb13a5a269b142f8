// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands before a Redis and loses the first answer to each SET and each script: Redis has run the command, and the client
 * does not know. An error is passed on, since then nothing was run.
 */
public final class LossyProxy extends Proxy {
    private static final long LONGEST_LOSS_SECONDS = 240;

    private static final byte[] TRY_AGAIN = "-TRYAGAIN the answer is lost\r\n".getBytes(StandardCharsets.US_ASCII);

    private final int redisPort;
    private final boolean isSilent;
    private final Map<String, CountDownLatch> resent = new ConcurrentHashMap<>();
    private final AtomicInteger lost = new AtomicInteger();

    private LossyProxy(int redisPort, boolean isSilent) {
        this.redisPort = redisPort;
        this.isSilent = isSilent;
    }

    /** Tells the client to try again in place of a lost answer. So no test depends on a time-out of the client. */
    public static LossyProxy askingAgain(RedisProcess redis) {
        return listening(new LossyProxy(redis.port(), false));
    }

    /** Keeps a lost answer back until the client sends the very same command again. */
    public static LossyProxy silent(RedisProcess redis) {
        return listening(new LossyProxy(redis.port(), true));
    }

    @Override
    protected int serverPort() {
        return redisPort;
    }

    @Override
    protected Passage passage(Socket client, Socket redis) {
        return new Connection(client, redis);
    }

    /** How many answers were lost so far. */
    public int lost() {
        return lost.get();
    }

    @Override
    public void close() {
        super.close();
        resent.values().forEach(CountDownLatch::countDown);
    }

    /** One client's connection and its continuation to Redis. */
    private final class Connection implements Passage {
        private final Socket client;
        private final Socket redis;
        private final Queue<Sent> unanswered = new LinkedBlockingQueue<>();

        Connection(Socket client, Socket redis) {
            this.client = client;
            this.redis = redis;
        }

        @Override
        public void toServer() throws IOException {
            InputStream in = new BufferedInputStream(client.getInputStream());
            OutputStream out = redis.getOutputStream();
            while (true) {
                byte[] command = Resp.frame(in);
                unanswered.add(sent(new String(command, StandardCharsets.ISO_8859_1)));
                out.write(command);
            }
        }

        @Override
        public void toClient() throws IOException {
            InputStream in = new BufferedInputStream(redis.getInputStream());
            OutputStream out = client.getOutputStream();
            while (true) {
                byte[] answer = Resp.frame(in);
                out.write(unanswered.remove().passedOn(answer));
            }
        }
    }

    private Sent sent(String command) {
        int name = command.indexOf("\n", command.indexOf('$')) + 1;
        if (!command.startsWith("EVALSHA", name) && !command.startsWith("SET", name)) {
            return answer -> answer;
        }
        CountDownLatch again = new CountDownLatch(1);
        CountDownLatch earlier = resent.putIfAbsent(command, again);
        if (earlier != null) {
            earlier.countDown();
            return answer -> answer;
        }
        return answer -> lose(command, answer, again);
    }

    private byte[] lose(String command, byte[] answer, CountDownLatch again) throws IOException {
        if (answer[0] == '-') {
            resent.remove(command, again);
            return answer;
        }
        lost.incrementAndGet();
        if (!isSilent) {
            return TRY_AGAIN;
        }
        try {
            if (!again.await(LONGEST_LOSS_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("Never sent again");
            }
            return answer;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        }
    }

    /** A command on its way, which decides what the client gets for its answer. */
    private interface Sent {
        byte[] passedOn(byte[] answer) throws IOException;
    }
}
