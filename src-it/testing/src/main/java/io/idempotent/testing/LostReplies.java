// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Links for a {@link FaultProxy} that lose Redis' first reply to each SET and each script: Redis has run the command, and the client
 * does not know. An error passes, since then nothing ran.
 */
public final class LostReplies implements Supplier<FaultProxy.Link> {
    private static final byte[] TRY_AGAIN = "-TRYAGAIN the reply is lost\r\n".getBytes(StandardCharsets.US_ASCII);

    private final Substitute substitute;
    private final Map<String, CountDownLatch> resent = new ConcurrentHashMap<>();
    private final AtomicInteger lost = new AtomicInteger();

    private interface Substitute {
        byte[] of(byte[] reply, CountDownLatch resent) throws InterruptedException;
    }

    private LostReplies(Substitute substitute) {
        this.substitute = substitute;
    }

    /** Replies TRYAGAIN in place of a lost reply, so that no test depends on a timeout of the client. */
    public static LostReplies askingAgain() {
        return new LostReplies((reply, resent) -> TRY_AGAIN);
    }

    /** Holds a lost reply back until the client sends the same command again. */
    public static LostReplies silent() {
        return new LostReplies((reply, resent) -> {
            resent.await();
            return reply;
        });
    }

    /** How many replies were lost so far. */
    public int lost() {
        return lost.get();
    }

    @Override
    public FaultProxy.Link get() {
        Queue<Pending> pending = new LinkedBlockingQueue<>();
        return new FaultProxy.Link() {
            @Override
            public byte[] request(InputStream client) throws IOException {
                byte[] command = Resp.frame(client);
                pending.add(sent(new String(command, StandardCharsets.ISO_8859_1)));
                return command;
            }

            @Override
            public byte[] reply(InputStream redis) throws IOException, InterruptedException {
                byte[] reply = Resp.frame(redis);
                return pending.remove().forwarded(reply);
            }
        };
    }

    /** A command on its way, which decides what the client gets for its reply. */
    private interface Pending {
        byte[] forwarded(byte[] reply) throws InterruptedException;
    }

    private Pending sent(String command) {
        int name = command.indexOf("\n", command.indexOf('$')) + 1;
        if (!command.startsWith("EVALSHA", name) && !command.startsWith("SET", name)) {
            return reply -> reply;
        }
        CountDownLatch again = new CountDownLatch(1);
        CountDownLatch earlier = resent.putIfAbsent(command, again);
        if (earlier != null) {
            earlier.countDown();
            return reply -> reply;
        }
        return reply -> {
            if (reply[0] == '-') {
                resent.remove(command, again);
                return reply;
            }
            lost.incrementAndGet();
            return substitute.of(reply, again);
        };
    }
}
