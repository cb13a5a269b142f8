// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.idempotent.internal.cdi.check.ReachedCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ProviderCodeTest {
    static final class Item {
        private static final Map<String, Integer> STOCK = new ConcurrentHashMap<>();
        static Function<String, Integer> loader = String::length;

        int getCachedStock() {
            return STOCK.getOrDefault("book", 0);
        }

        int getLoadedStock() {
            return STOCK.computeIfAbsent("book", loader);
        }
    }

    @ParameterizedTest
    @CsvSource({"getCachedStock, false", "getLoadedStock, true"})
    void getter_mayReachJpa_throughAFunctionThatTheJdkCalls(String getter, boolean expected) {
        CallGraph calls = new CallGraph(Item.class, method -> method.name().equals(getter), ReachedCode::byMethod);

        assertThat(new ProviderCode(calls).mayReachJpa()).isEqualTo(expected);
    }
}
