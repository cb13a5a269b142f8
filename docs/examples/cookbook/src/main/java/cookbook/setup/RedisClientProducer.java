// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.setup;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;

import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** A client bean turns Redis on for the whole application. Remove {@code @Alternative} when you copy this class. */
@Alternative
@ApplicationScoped
public class RedisClientProducer {
    @Produces
    @ApplicationScoped
    RedissonClient connect() {
        Config config = new Config();
        config.useSingleServer().setAddress(System.getProperty("redis.url", "redis://127.0.0.1:6379"));
        return Redisson.create(config);
    }

    void close(@Disposes RedissonClient client) {
        client.shutdown();
    }
}
