// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands before a Redis and spoils what comes back over connections that callers share, which are known by their greeting.
 * Each of them is hurt once: the first ones where the answer to the greeting ends, in each way, the next ones a byte later,
 * and so on.
 * Whatever else a client sends passes.
 */
public final class FaultyWire extends Proxy {
    private static final int CHUNK = 8192;

    /** So many bytes of the answers to the probe and the greeting are spared. */
    private static final int GREETING = 60;

    /** A connection that took no harm is hurt again after so many answers. */
    private static final int BETWEEN_FAULTS = 100;

    private final int redisPort;
    private final long delayMillis;
    private final Fault[] faults;
    private final AtomicInteger hurt = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);

    private FaultyWire(int redisPort, long delayMillis, Fault... faults) {
        this.redisPort = redisPort;
        this.delayMillis = delayMillis;
        this.faults = faults;
    }

    /** What happens at a byte. */
    public enum Fault {
        /** Nothing comes behind it, and the client is told so. */
        CUT,
        /** The same, but the connection is reset. */
        RESET,
        /** Nothing comes behind it, and nobody tells. */
        STALL,
        /** What is behind it comes late, when callers have long given up. */
        DELAY,
        /** The next byte is missing, and all others come. */
        LOSE,
        /** The next bytes are missing, and all others come. */
        LOSE_MORE,
        /** The next bytes come twice. */
        REPEAT
    }

    /** A proxy that listens; what it delays comes after this time. */
    public static FaultyWire before(RedisProcess redis, long delayMillis, Fault... faults) {
        return listening(new FaultyWire(redis.port(), delayMillis, faults));
    }

    @Override
    protected int serverPort() {
        return redisPort;
    }

    @Override
    protected Passage passage(Socket client, Socket redis) {
        return new Connection(client, redis);
    }

    /** How often connections were hurt so far. */
    public int hurt() {
        return hurt.get();
    }

    @Override
    public void close() {
        closed.countDown();
        super.close();
    }

    private final class Connection implements Passage {
        private final Socket client;
        private final Socket redis;
        private volatile boolean isShared;

        Connection(Socket client, Socket redis) {
            this.client = client;
            this.redis = redis;
        }

        @Override
        public void toServer() throws IOException {
            InputStream in = client.getInputStream();
            OutputStream out = redis.getOutputStream();
            byte[] chunk = new byte[CHUNK];
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                isShared |= new String(chunk, 0, length, StandardCharsets.ISO_8859_1).contains("PING\r\n$36\r\n");
                out.write(chunk, 0, length);
            }
        }

        @Override
        public void toClient() throws IOException {
            InputStream in = redis.getInputStream();
            OutputStream out = client.getOutputStream();
            byte[] chunk = new byte[CHUNK];
            int length = in.read(chunk);
            while (length >= 0 && !isShared) {
                out.write(chunk, 0, length);
                length = in.read(chunk);
            }
            for (int spared = GREETING; length >= 0; spared = 0) {
                int turn = hurt.getAndIncrement();
                int left = spared + turn / faults.length;
                while (length >= 0 && length <= left) {
                    out.write(chunk, 0, length);
                    left -= length;
                    length = in.read(chunk);
                }
                if (length < 0) {
                    return;
                }
                out.write(chunk, 0, left);
                if (!goesOnAfter(faults[turn % faults.length], Arrays.copyOfRange(chunk, left, length), in, out)) {
                    return;
                }
                length = in.read(chunk);
                for (int answers = 0; answers < BETWEEN_FAULTS && length >= 0; answers++) {
                    out.write(chunk, 0, length);
                    length = in.read(chunk);
                }
            }
        }

        private boolean goesOnAfter(Fault fault, byte[] behind, InputStream in, OutputStream out) throws IOException {
            int some = Math.min(behind.length, 1 + behind.length / 3);
            switch (fault) {
                case CUT -> {
                    return false;
                }
                case RESET -> {
                    client.setSoLinger(true, 0);
                    return false;
                }
                case STALL -> {
                    in.transferTo(OutputStream.nullOutputStream());
                    return false;
                }
                case DELAY -> {
                    pause();
                    out.write(behind);
                }
                case LOSE -> out.write(behind, 1, behind.length - 1);
                case LOSE_MORE -> out.write(behind, some, behind.length - some);
                case REPEAT -> {
                    out.write(behind, 0, some);
                    out.write(behind);
                }
            }
            return true;
        }

        private void pause() throws IOException {
            try {
                if (closed.await(delayMillis, TimeUnit.MILLISECONDS)) {
                    throw new IOException("Closed");
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException(interrupted);
            }
        }
    }
}
