// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.calls.StoreKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What services return before anybody thinks of this library. A duplicate gets the same. */
@Tag("slow")
public class OrdinaryResultsTest {

    public record Line(String article, BigDecimal price) {}

    public record Page<T>(List<T> content, int number, long total) {}

    /** An envelope around every result. */
    public static class Reply<T> {
        private int code;
        private T data;

        static <T> Reply<T> ok(T data) {
            Reply<T> reply = new Reply<>();
            reply.code = 200;
            reply.data = data;
            return reply;
        }

        public int getCode() {
            return code;
        }

        public T getData() {
            return data;
        }
    }

    public sealed interface Outcome permits Paid, Declined {}

    public record Paid(String receipt) implements Outcome {}

    public record Declined(String reason) implements Outcome {}

    /** What Lombok's Value and a data class of Kotlin are compiled to. */
    public static final class Immutable {
        private final String order;
        private final long number;

        public Immutable(String order, long number) {
            this.order = order;
            this.number = number;
        }

        public String getOrder() {
            return order;
        }

        public long getNumber() {
            return number;
        }
    }

    private static final Line LINE = new Line("pears", new BigDecimal("2.50"));

    @ApplicationScoped
    static class Generic {
        @Transactional
        @Idempotent(key = "#{order}")
        Optional<Line> optional(String order) {
            return order.equals("none") ? Optional.empty() : Optional.of(LINE);
        }

        @Transactional
        @Idempotent(key = "#{order}")
        Page<Line> page(String order) {
            return new Page<>(List.of(LINE), 0, 1);
        }

        @Transactional
        @Idempotent(key = "#{order}")
        Reply<List<Line>> reply(String order) {
            return Reply.ok(List.of(LINE));
        }
    }

    @ApplicationScoped
    static class Loose {
        @Transactional
        @Idempotent(key = "#{order}")
        Map<String, Object> map(String order) {
            return Map.of("order", order, "code", 0, "id", 17L, "paid", true);
        }

        @Transactional
        @Idempotent(key = "#{order}")
        Reply<?> reply(String order) {
            return Reply.ok(17L);
        }
    }

    @ApplicationScoped
    static class Sealed {
        @Transactional
        @Idempotent(key = "#{order}")
        Outcome pay(String order) {
            return new Paid("R-1");
        }
    }

    @ApplicationScoped
    static class Final {
        @Transactional
        @Idempotent(key = "#{order}")
        Immutable pay(String order) {
            return new Immutable(order, 17);
        }
    }

    private static <T> void assertGivenAgain(Class<T> bean, Function<T, Object> call) {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(bean)) {
            Object first = call.apply(on.bean(bean));
            assertThat(call.apply(on.bean(bean))).usingRecursiveComparison().isEqualTo(first);
        }
    }

    @Test
    void optional() {
        assertGivenAgain(Generic.class, desk -> List.of(desk.optional("O-1"), desk.optional("none")));
    }

    @Test
    void pageOfRecords() {
        assertGivenAgain(Generic.class, desk -> desk.page("O-1"));
    }

    @Test
    void envelopeAroundAList() {
        assertGivenAgain(Generic.class, desk -> desk.reply("O-1"));
    }

    @Test
    void mapWithWholeNumbers() {
        assertGivenAgain(Loose.class, desk -> desk.map("O-1"));
    }

    @Test
    void envelopeAroundAnything() {
        assertGivenAgain(Loose.class, desk -> desk.reply("O-1"));
    }

    @Test
    void sealedInterfaceOfRecords() {
        assertGivenAgain(Sealed.class, desk -> desk.pay("O-1"));
    }

    @Test
    void classWithFinalFieldsAndOneConstructor() {
        assertGivenAgain(Final.class, desk -> desk.pay("O-1"));
    }
}
