// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Links for a {@link FaultProxy} that corrupt Redis' replies on shared connections, which are known by their greeting. The first
 * connections get each fault where the reply to the greeting ends, the next ones a byte later, and so on. Requests pass.
 */
public final class CorruptReplies implements Supplier<FaultProxy.Link> {
    /** So many bytes of the replies to the probe and the greeting are spared. */
    private static final int GREETING = 60;

    /** A connection that survived gets its next fault after so many replies. */
    private static final int BETWEEN_FAULTS = 100;

    private final Duration delay;
    private final List<Fault> faults;
    private final AtomicInteger injected = new AtomicInteger();

    /** What happens at a byte. */
    public enum Fault {
        /** The connection is closed. */
        CUT,
        /** The connection is reset. */
        RESET,
        /** Nothing more arrives, and the connection stays open. */
        STALL,
        /** The rest arrives late, when callers have long given up. */
        DELAY,
        /** The next byte is missing. */
        LOSE,
        /** The next bytes are missing. */
        LOSE_MORE,
        /** The next bytes arrive twice. */
        REPEAT
    }

    /** With the time that {@link Fault#DELAY} takes. */
    public CorruptReplies(Duration delay, Fault... faults) {
        this.delay = delay;
        this.faults = List.of(faults);
    }

    /** How many faults were injected so far. */
    public int injected() {
        return injected.get();
    }

    @Override
    public FaultProxy.Link get() {
        return new Connection();
    }

    private final class Connection implements FaultProxy.Link {
        private volatile boolean isShared;
        private int spared = GREETING;
        private int repliesToPass;
        private int bytesToPass = -1;
        private Fault fault = Fault.CUT;
        private byte[] behindTheFault = {};

        @Override
        public byte[] request(InputStream client) throws IOException {
            byte[] chunk = FaultProxy.chunk(client);
            if (new String(chunk, StandardCharsets.ISO_8859_1).contains("PING\r\n$36\r\n")) {
                isShared = true;
            }
            return chunk;
        }

        @Override
        public byte[] reply(InputStream redis) throws IOException, InterruptedException {
            if (behindTheFault.length > 0) {
                byte[] rest = behindTheFault;
                behindTheFault = new byte[0];
                repliesToPass = BETWEEN_FAULTS;
                return corrupt(rest, redis);
            }
            byte[] chunk = FaultProxy.chunk(redis);
            return !isShared || repliesToPass-- > 0 ? chunk : upToTheFault(chunk);
        }

        private byte[] upToTheFault(byte[] chunk) {
            if (bytesToPass < 0) {
                int turn = injected.getAndIncrement();
                fault = faults.get(turn % faults.size());
                bytesToPass = spared + turn / faults.size();
                spared = 0;
            }
            int passed = Math.min(chunk.length, bytesToPass);
            behindTheFault = Arrays.copyOfRange(chunk, passed, chunk.length);
            bytesToPass -= chunk.length;
            return Arrays.copyOf(chunk, passed);
        }

        private byte[] corrupt(byte[] rest, InputStream redis) throws IOException, InterruptedException {
            int some = Math.min(rest.length, 1 + rest.length / 3);
            return switch (fault) {
                case CUT -> throw new EOFException();
                case RESET -> throw new FaultProxy.Reset();
                case STALL -> {
                    redis.transferTo(OutputStream.nullOutputStream());
                    throw new EOFException();
                }
                case DELAY -> {
                    Thread.sleep(delay.toMillis());
                    yield rest;
                }
                case LOSE -> Arrays.copyOfRange(rest, 1, rest.length);
                case LOSE_MORE -> Arrays.copyOfRange(rest, some, rest.length);
                case REPEAT -> {
                    byte[] repeated = Arrays.copyOf(rest, some + rest.length);
                    System.arraycopy(rest, 0, repeated, some, rest.length);
                    yield repeated;
                }
            };
        }
    }
}
