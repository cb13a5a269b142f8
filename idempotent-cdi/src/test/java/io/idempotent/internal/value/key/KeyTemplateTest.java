// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.idempotent.IdempotencyKey;
import io.idempotent.KeyInvalidException;
import io.idempotent.Refusal;
import io.idempotent.internal.value.key.KeyTemplate.CallKey;
import io.idempotent.spi.Fingerprint;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.LazyInitializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.internal.value.key.Keys.readKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class KeyTemplateTest {

    public enum Kind {
        A,
        B
    }

    public record Customer(String name, Optional<String> tag) {}

    public record Order(String number, BigDecimal amount, Customer customer, List<String> lines) {}

    /** This record is private, so Jakarta Expression Language could not read it. */
    private record Hidden(String number) {}

    public static class Bean {
        private final String number;

        public final String open;

        public Bean(String number) {
            this.number = number;
            this.open = number + " is open";
        }

        public String getNumber() {
            return number;
        }

        public String getFailing() {
            throw new IllegalStateException("secret " + number);
        }
    }

    @SuppressWarnings("unused")
    interface Desk {
        void order(Order order, String channel);

        void marked(@IdempotencyKey String channel, int ignored, @IdempotencyKey Long number);

        void any(Object value);

        void two(Object a, Object b);

        void nothing();
    }

    private static final Order ORDER =
            new Order("4711", new BigDecimal("99.90"), new Customer("Li", Optional.of("vip")), List.of("x", "y"));

    @Test
    void expressions_readRecordsBeansMapsAndLists() {
        assertThat(read("#{value.number}", ORDER)).isEqualTo("4711");
        assertThat(read("#{value.customer.name}", ORDER)).isEqualTo("Li");
        assertThat(read("#{value.customer.tag}", ORDER)).isEqualTo("vip");
        assertThat(read("#{value.lines[1]}", ORDER)).isEqualTo("y");
        assertThat(read("#{value.amount}", ORDER)).isEqualTo("99.9");
        assertThat(read("#{value.number}", new Hidden("7"))).isEqualTo("7");
        assertThat(read("#{value['a-b'].number}", Map.of("a-b", new Bean("8")))).isEqualTo("8");
        assertThat(read("#{value[0]}", new int[] {9})).isEqualTo("9");
        assertThat(read("#{value}", Kind.B)).isEqualTo("B");
        assertThat(read("#{ value.open }", new Bean("8"))).isEqualTo("8 is open");
    }

    @Test
    void template_framesTextsAndValues() {
        KeyTemplate plan = plan("two", "order-#{a}-#{b}");

        CallKey keys = readKey(plan, new Object[] {"1", "2"});

        assertThat(keys.parts()).extracting(CanonicalValue::text).containsExactly("order-", "1", "-", "2");
        assertThat(keys.text()).isEqualTo("order-1-2");
        assertThat(readKey(plan, new Object[] {"1-2", "3"}).parts())
                .isNotEqualTo(readKey(plan, new Object[] {"1", "2-3"}).parts());
    }

    @Test
    void quotedText_isText() {
        assertThat(readKey(plan("any", "#{'#{x}{}${y}'} #{value}"), new Object[] {1})
                        .text())
                .isEqualTo("#{x}{}${y} 1");
    }

    @Test
    void severalTemplates_areJoinedForDisplay() {
        CallKey keys = readKey(plan("order", "#{channel}", "#{order.number}"), new Object[] {ORDER, "wechat"});
        assertThat(keys.text()).isEqualTo("wechat|4711");
        assertThat(keys.payload()).isEqualTo(Fingerprint.NONE);
    }

    @Test
    void markedParameters_areTheKeyInTheirOrder() {
        CallKey keys = readKey(plan("marked"), new Object[] {"wechat", 5, 4711L});
        assertThat(keys.parts())
                .containsExactly(
                        CanonicalValue.text("wechat"),
                        CanonicalValue.ofKey(4711).orElseThrow());
        assertThatThrownBy(() -> readKey(plan("marked"), new Object[] {"wechat", 5, null}))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING)
                .hasMessageContaining("@IdempotencyKey number");
    }

    @Test
    void constantKey_isOneForAllCalls() {
        assertThat(readKey(plan("nothing", "nightly-close"), new Object[0]).parts())
                .containsExactly(CanonicalValue.text("nightly-close"));
    }

    @Test
    void payload_takesNullsAndStructures() {
        KeyTemplate plan = template("order", List.of("#{channel}"), List.of("#{order}", "#{order.number}"));
        assertThat(payload(plan, ORDER)).isEqualTo(payload(plan, ORDER)).isNotEqualTo(payload(plan, null));
        assertThat(payload(plan, new Order("4711", new BigDecimal("99.9"), ORDER.customer(), ORDER.lines())))
                .isEqualTo(payload(plan, ORDER));
        assertThat(payload(plan, null))
                .isEqualTo(DigestEncoder.fingerprint(List.of(Keys.payload(null), Keys.payload(null))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#{value.number}",
                "#{value.customer.name}",
                "#{value.unknown}",
                "#{value.failing}",
                "#{value.number.unknown}",
                "#{value['secret']}",
                "#{value.class}"
            })
    void whatCannotBeRead_rejectsTheCallAndShowsNoValue(String expression) {
        KeyTemplate plan = plan("any", "x-" + expression);
        for (Object value : Arrays.asList(
                null,
                "",
                " ",
                new Bean(null),
                new Bean(""),
                new Order(null, null, null, null),
                new Order(" ", null, new Customer("", Optional.empty()), List.of()))) {
            assertThatThrownBy(() -> readKey(plan, new Object[] {value}))
                    .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING)
                    .hasMessageContaining("'op'")
                    .hasMessageContaining(expression)
                    .hasNoCause();
        }
    }

    @Test
    void nullAndBlank_rejectTheCall() {
        for (Object value : Arrays.asList(null, "", " ", Optional.empty())) {
            assertThatThrownBy(() -> read("#{value}", value))
                    .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING)
                    .hasMessageContaining("#{value} is null or blank")
                    .extracting(rejected -> ((KeyInvalidException) rejected).part())
                    .asString()
                    .contains("#{value}");
        }
    }

    /** Replaces the annotation of Jakarta Persistence, which the library recognizes by its name. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface GeneratedValue {}

    public static class Entity {
        @GeneratedValue
        private final long id;

        public Entity(long id) {
            this.id = id;
        }

        public long getId() {
            return id;
        }

        public long getLine() {
            return id;
        }
    }

    /** All new entities have the id 0: the second one would get the first one's result. */
    @Test
    void idThatIsNotGeneratedYet_isNoKey() {
        assertThat(read("#{value.id}", new Entity(7))).isEqualTo("7");
        assertThat(read("#{value.line}", new Entity(0))).isEqualTo("0");
        assertThatThrownBy(() -> read("#{value.id}", new Entity(0)))
                .isInstanceOf(KeyInvalidException.class)
                .hasMessageContaining("#{value.id} is 0, since the database has not generated it yet");
    }

    public static class OpenEntity {
        public int number = 0;
    }

    /** Imitates the proxy that {@code EntityManager.getReference} returns. */
    public static class Reference extends OpenEntity implements HibernateProxy {
        private static final long serialVersionUID = 1L;

        @Override
        public Object writeReplace() {
            return this;
        }

        @Override
        public LazyInitializer getHibernateLazyInitializer() {
            throw new IllegalStateException("not used here");
        }
    }

    @Test
    void fieldOfAReferenceToAnEntity_isNoKey() {
        assertThat(read("#{value.number}", new OpenEntity())).isEqualTo("0");
        assertThatThrownBy(() -> read("#{value.number}", new Reference())).isInstanceOf(KeyInvalidException.class);
    }

    /** The getter throws an exception whose chain of causes is a cycle. */
    public static class Circular {
        public String getNumber() {
            RuntimeException failure = new IllegalStateException();
            failure.initCause(new IllegalStateException(failure));
            throw failure;
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void getterWithCircularCauses_rejectsTheCall() {
        assertThatThrownBy(() -> read("#{value.number}", new Circular())).isInstanceOf(KeyInvalidException.class);
    }

    @Test
    void failingGetter_isNamedByTypeOnly() {
        assertThatThrownBy(() -> read("#{value.failing}", new Bean("secret")))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING)
                .hasMessageContaining("IllegalStateException")
                .hasMessageNotContaining("secret");
    }

    @Test
    void unsuitableValue_isInvalid() {
        for (Object value : new Object[] {
            "secret".repeat(50),
            List.of("secret"),
            Set.of("secret"),
            new Bean("secret"),
            Double.NaN,
            Map.of("secret", 1)
        }) {
            assertThatThrownBy(() -> read("#{value}", value))
                    .isInstanceOf(KeyInvalidException.class)
                    .hasMessageContaining("#{value}")
                    .hasMessageNotContaining("secret");
        }
        KeyTemplate payload = template("any", List.of("x"), List.of("#{value.failing}"));
        assertThatThrownBy(() -> readKey(payload, new Object[] {new Bean("secret")}))
                .isInstanceOf(KeyInvalidException.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void differentArguments_neverMakeOneKey() {
        KeyTemplate plan = plan("two", "#{a}", "k:#{b}");
        Random random = new Random(18);
        List<String> pieces = List.of("a", ":", "|", "#{a}", "}", "\0", "k:", "1", "\ud83d", "null", "%", "\u00e7");
        Set<List<Object>> arguments = new HashSet<>();
        Set<Object> digests = new HashSet<>();
        for (int i = 0; i < 20_000; i++) {
            List<Object> pair = List.of(value(random, pieces), value(random, pieces));
            arguments.add(pair);
            List<CanonicalValue> key = readKey(plan, pair.toArray()).parts();
            digests.add(DigestEncoder.digest(Optional.empty(), Optional.empty(), "op", key));
        }
        assertThat(digests).hasSameSizeAs(arguments);
    }

    /** Returns a random string or number. The number 1 and the string "1" are different key parts. */
    private static Object value(Random random, List<String> pieces) {
        if (random.nextInt(4) == 0) {
            return random.nextInt(50);
        }
        return IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(i -> pieces.get(random.nextInt(pieces.size())))
                .reduce("", String::concat);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Asia/Shanghai", "America/St_Johns"})
    void equalAmountsAndInstants_areOneKeyInEveryZone(String zone) {
        TimeZone before = TimeZone.getDefault();
        try {
            TimeZone.setDefault(TimeZone.getTimeZone(zone));
            KeyTemplate plan = plan("two", "#{a}", "#{b}");
            CallKey here = readKey(plan, new Object[] {new BigDecimal("99.9"), Instant.parse("2026-03-08T06:30:00Z")});
            CallKey there = readKey(
                    plan, new Object[] {new BigDecimal("99.90"), OffsetDateTime.parse("2026-03-08T14:30:00+08:00")});
            assertThat(here).isEqualTo(there);
            assertThat(here.text()).isEqualTo("99.9|2026-03-08T06:30:00Z");
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void displayText_isBoundedAndStorable() {
        KeyTemplate plan = plan("two", "#{a}", "#{b}");
        String text =
                readKey(plan, new Object[] {"x".repeat(252), "a\0\ud83d\ude00"}).text();
        assertThat(text).hasSize(255).endsWith("|a\ufffd").doesNotContain("\0");
        assertThat(readKey(plan, new Object[] {"x".repeat(253), "\ud83d\ude00"}).text())
                .hasSize(254);
        assertThat(readKey(plan, new Object[] {"\ud83d", "\n" + "b"}).text()).isEqualTo("\ufffd|\ufffdb");
    }

    @Test
    void toString_showsNoValue() {
        assertThat(readKey(plan("any", "#{value}"), new Object[] {"secret"}).toString())
                .doesNotContain("secret");
    }

    @Test
    void template_isThreadSafe() throws InterruptedException, ExecutionException {
        KeyTemplate plan = plan("order", "#{order.number}-#{order.customer.name}", "#{channel}");
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Future<Boolean>> answers = threads.invokeAll(Collections.nCopies(
                    4,
                    () -> IntStream.range(0, 5_000).allMatch(i -> {
                        Order order = new Order("n" + i, null, new Customer("c" + i, Optional.empty()), null);
                        return readKey(plan, new Object[] {order, i}).text().equals("n" + i + "-c" + i + "|" + i);
                    })));
            for (Future<Boolean> answer : answers) {
                assertThat(answer.get()).isTrue();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Object payload(KeyTemplate plan, Order order) {
        return readKey(plan, new Object[] {order, "c"}).payload();
    }

    private static String read(String expression, Object value) {
        return readKey(plan("any", expression), new Object[] {value}).text();
    }

    private static KeyTemplate plan(String method, String... key) {
        return template(method, List.of(key), List.of());
    }

    static KeyTemplate template(String method, List<String> key, List<String> payload) {
        KeyCompiler compiler = new KeyCompiler(method(method), Desk.class, method);
        KeyTemplate template = compiler.compile(key, payload, true);
        assertThat(compiler.problems()).isEmpty();
        return template;
    }

    static Method method(String name) {
        return Stream.of(Desk.class.getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .findAny()
                .orElseThrow();
    }
}
