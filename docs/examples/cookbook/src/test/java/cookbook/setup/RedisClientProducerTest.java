// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.setup;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.Ledger;
import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.api.options.KeysScanOptions;
import redis.embedded.RedisServer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A busy machine must not make Redis count as down, so the timeout is long. */
@IdempotentTest(
        include = RedisClientProducer.class,
        settings = {
            "idempotent.redis.timeout=30s",
            "idempotent.redis.key-prefix=idempotent:",
            "idempotent.redis.retention=1d"
        })
class RedisClientProducerTest {
    private static RedisServer redis;

    @Inject
    Greetings greetings;

    @Inject
    Ledger ledger;

    @Inject
    RedissonClient client;

    /** Its records are in Redis alone, so it works only if the library uses the client. */
    @ApplicationScoped
    static class Greetings {
        @Inject
        Ledger ledger;

        @Idempotent(name = "greet-once", key = "#{customer}", durability = Durability.VOLATILE)
        public void greet(String customer) {
            ledger.add(customer);
        }
    }

    @BeforeAll
    static void startRedis() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        redis = RedisServer.builder()
                .bind("127.0.0.1")
                .port(port)
                .setting("save \"\"")
                .build();
        redis.start();
        System.setProperty("redis.url", "redis://127.0.0.1:" + port);
    }

    @AfterAll
    static void stopRedis() {
        System.clearProperty("redis.url");
        redis.stop();
    }

    @Test
    void clientBean_turnsRedisOn() throws Exception {
        greetings.greet("ann");
        greetings.greet("ann");
        greetings.greet("bob");

        assertEquals(1, ledger.rows("ann"));
        assertEquals(1, ledger.rows("bob"));
        KeysScanOptions records = KeysScanOptions.defaults().pattern("idempotent:*");
        assertTrue(client.getKeys().getKeys(records).iterator().hasNext());
    }
}
