// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.money.MonetaryAmount;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import com.google.protobuf.Api;
import com.google.protobuf.Empty;
import com.google.protobuf.Mixin;
import cookbook.Ledger;
import io.idempotent.Idempotent;
import io.idempotent.ResultNotStorableException;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import org.javamoney.moneta.FastMoney;
import org.javamoney.moneta.Money;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The codec of docs/reference/annotation.md replays its own types, and leaves the rest to JSON. */
@IdempotentTest(include = ProtobufAndMoneyCodec.class)
class ResultCodecTest {
    @Inject
    Quotes quotes;

    @Inject
    Ledger ledger;

    @ApplicationScoped
    @Transactional
    static class Quotes {
        private final AtomicInteger runs = new AtomicInteger();

        @Inject
        Ledger ledger;

        @Idempotent(name = "quote-message", key = "#{order}")
        public Api message(String order) {
            return Api.newBuilder()
                    .setName("run " + runs.incrementAndGet())
                    .addMixins(Mixin.newBuilder().setName("pears"))
                    .build();
        }

        @Idempotent(name = "quote-empty", key = "#{order}")
        public Empty empty(String order) {
            ledger.add(order);
            return Empty.getDefaultInstance();
        }

        @Idempotent(name = "quote-amount", key = "#{order}")
        public MonetaryAmount amount(String order) {
            return Money.of(new BigDecimal("10.50"), "EUR").multiply(runs.incrementAndGet());
        }

        @Idempotent(name = "quote-fast-money", key = "#{order}")
        public MonetaryAmount amountOfAnotherClass(String order) {
            ledger.add(order);
            return FastMoney.of(1, "EUR");
        }

        @Idempotent(name = "quote-map", key = "#{order}")
        public Map<String, Object> map(String order) {
            return Map.of("run", runs.incrementAndGet());
        }
    }

    @Test
    void duplicates_getEqualResults_andOtherCallsTheirOwn() {
        List<Function<String, Object>> methods = List.of(quotes::message, quotes::amount, quotes::map);
        for (Function<String, Object> method : methods) {
            Object first = method.apply("SO-1");
            assertEquals(first, method.apply("SO-1"));
            assertNotEquals(first, method.apply("SO-2"));
        }
    }

    @Test
    void messageWithoutBytes_isReplayed() throws Exception {
        Empty replayed = Deliveries.assertOnce(() -> quotes.empty("SO-1"), () -> ledger.rows("SO-1"));

        assertEquals(Empty.getDefaultInstance(), replayed);
    }

    @Test
    void resultThatIsReadBackAsAnotherClass_rollsBack() throws Exception {
        assertThrows(ResultNotStorableException.class, () -> quotes.amountOfAnotherClass("SO-1"));

        assertEquals(0, ledger.rows("SO-1"));
    }
}
