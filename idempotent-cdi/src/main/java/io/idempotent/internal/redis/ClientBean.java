// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.redis;

import java.time.Duration;
import java.util.function.Supplier;

import io.idempotent.internal.settings.ServerLookup;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;

/** The application's own client. Its producer usually connects, and so fails as long as Redis is down. */
final class ClientBean implements Supplier<RedissonClient> {
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private final ServerLookup server;
    private volatile @Nullable Failure failure;
    private volatile @Nullable RedissonClient client;

    ClientBean(ServerLookup server) {
        this.server = server;
    }

    /** Produces the bean until that succeeds. A failure is repeated for a moment, because each try can take seconds. */
    @Override
    public synchronized RedissonClient get() {
        RedissonClient known = client;
        if (known != null) {
            return known;
        }
        Failure last = failure;
        if (last != null && System.nanoTime() - last.at() < RETRY_DELAY.toNanos()) {
            throw last.cause();
        }
        try {
            RedissonClient bean = server.bean(RedissonClient.class).orElseThrow();
            // A bean with a normal scope is produced only by its first call.
            bean.getConfig();
            client = bean;
            return bean;
        } catch (RuntimeException down) {
            failure = new Failure(down, System.nanoTime());
            throw down;
        }
    }

    private record Failure(RuntimeException cause, long at) {}
}
