// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.file.Path;
import java.util.regex.Pattern;

import io.idempotent.testing.RedisProcess;

/** A real Redis of our own, and what it tells about itself. */
final class RedisUnderTest implements AutoCloseable {
    private static final Pattern MEMORY =
            Pattern.compile("^(used_memory|mem_clients_normal):(\\d+)", Pattern.MULTILINE);

    private final RedisProcess redis;

    private RedisUnderTest(RedisProcess redis) {
        this.redis = redis;
    }

    static RedisUnderTest start() {
        return new RedisUnderTest(RedisProcess.started());
    }

    /** Another Redis than usual. */
    static RedisUnderTest start(Path executable) {
        return new RedisUnderTest(RedisProcess.startedFrom(executable));
    }

    String address() {
        return redis.address();
    }

    long size() {
        return Long.parseLong(redis.command("DBSIZE").get(0));
    }

    /** Its version, and whose memory allocator it has. */
    String build() {
        return "Redis " + fact("server", "redis_version") + " with " + fact("memory", "mem_allocator");
    }

    private String fact(String section, String name) {
        return Pattern.compile(name + ":(\\S+)")
                .matcher(redis.command("INFO", section).get(0))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow();
    }

    /** What is used but for the buffers of connections. */
    long memory() {
        return MEMORY.matcher(redis.command("INFO", "memory").get(0))
                .results()
                .mapToLong(found ->
                        Long.parseLong(found.group(2)) * (found.group(1).equals("used_memory") ? 1 : -1))
                .sum();
    }

    void empty() {
        redis.command("FLUSHALL");
    }

    @Override
    public void close() {
        redis.close();
    }
}
