// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.StoreContract;
import io.idempotent.testing.RedisProcess;

/** Runs the store contract against a real Redis. Deleting a Redis key simulates the expiry of its lease. */
public abstract class RedisStoreContract extends StoreContract {
    public static final String PREFIX = "idempotent:";

    static String name(Digest digest) {
        return Scripts.load(PREFIX).name(digest);
    }

    private final RedisProcess redis;
    private final IdempotencyStore store;

    protected RedisStoreContract(RedisProcess redis, IdempotencyStore store) {
        this.redis = redis;
        this.store = store;
    }

    @Override
    public IdempotencyStore store() {
        return store;
    }

    @Override
    protected boolean remembersEndedLeases() {
        return false;
    }

    @Override
    public void end(Digest digest) {
        redis.command("DEL", name(digest));
    }
}
