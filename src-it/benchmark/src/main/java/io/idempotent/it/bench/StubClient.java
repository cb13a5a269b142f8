// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.misc.CompletableFutureWrapper;

/** A client without a Redis: answers the scripts at once, so that only what is not the client is left to measure. */
final class StubClient {
    private static final int OWNER = 18;

    private StubClient() {}

    /** Lets every call run, or answers each with the record that is given. */
    static RedissonClient answering(Optional<byte[]> record) {
        RScript script = proxy(RScript.class, (any, method, values) -> {
            if (!method.getName().equals("evalAsync")) {
                throw new UnsupportedOperationException(method.toString());
            }
            Object[] sent = (Object[]) values[4];
            if (sent.length == 0) {
                return new CompletableFutureWrapper<>("OK"); // the probe
            }
            boolean acquires = ((String) values[1]).startsWith("-- Reserves");
            byte[] mine = (byte[]) sent[0];
            return new CompletableFutureWrapper<>(
                    acquires
                            ? List.of(record.orElse(mine), 30_000L)
                            : List.of(Arrays.copyOfRange(mine, OWNER, mine.length)));
        });
        Config config = new Config();
        return proxy(RedissonClient.class, (any, method, values) -> switch (method.getName()) {
            case "getScript" -> script;
            case "getConfig" -> config;
            case "toString" -> "stub";
            case "hashCode" -> System.identityHashCode(script);
            default -> throw new UnsupportedOperationException(method.toString());
        });
    }

    static RedissonClient acquiring() {
        return answering(Optional.empty());
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
