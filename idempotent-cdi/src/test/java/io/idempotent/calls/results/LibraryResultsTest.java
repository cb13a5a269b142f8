// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.money.MonetaryAmount;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import com.google.protobuf.Api;
import com.google.protobuf.Empty;
import com.google.protobuf.Mixin;
import io.idempotent.Idempotent;
import io.idempotent.ResultNotStorableException;
import io.idempotent.calls.StoreKind;
import org.javamoney.moneta.FastMoney;
import org.javamoney.moneta.Money;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The codec that {@code docs/annotation.md} links to replays its own types, and leaves the rest to JSON. */
class LibraryResultsTest {
    private static final AtomicInteger RUNS = new AtomicInteger();

    @ApplicationScoped
    @Transactional(rollbackOn = Exception.class)
    static class Quotes {
        @Idempotent(name = "message", key = "#{order}")
        Api message(String order) {
            return Api.newBuilder()
                    .setName(order + RUNS.incrementAndGet())
                    .addMixins(Mixin.newBuilder().setName("pears"))
                    .build();
        }

        @Idempotent(name = "empty", key = "#{order}")
        Empty empty(String order) {
            return Empty.getDefaultInstance();
        }

        @Idempotent(name = "amount", key = "#{order}")
        MonetaryAmount amount(String order) {
            return Money.of(new BigDecimal("10.50"), "EUR").multiply(RUNS.incrementAndGet());
        }

        @Idempotent(name = "fast", key = "#{order}")
        MonetaryAmount ofAnotherClass(String order) {
            return FastMoney.of(1, "EUR");
        }

        @Idempotent(name = "map", key = "#{order}")
        Map<String, Object> map(String order) {
            return Map.of("run", RUNS.incrementAndGet());
        }
    }

    @Test
    void duplicates_getEqualResults() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Quotes.class, LibraryResults.class)) {
            Quotes quotes = on.bean(Quotes.class);
            for (Function<String, Object> method :
                    List.<Function<String, Object>>of(quotes::message, quotes::empty, quotes::amount, quotes::map)) {
                Object first = method.apply("A-1");
                assertThat(method.apply("A-1")).isEqualTo(first);
            }
            assertThatThrownBy(() -> quotes.ofAnotherClass("A-1")).isInstanceOf(ResultNotStorableException.class);
        }
    }
}
