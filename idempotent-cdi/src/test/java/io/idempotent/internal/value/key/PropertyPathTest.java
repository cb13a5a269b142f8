// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.json.Json;
import jakarta.json.JsonObject;

import io.idempotent.IdempotencyKey;
import io.idempotent.Refusal;
import io.idempotent.internal.support.settings.Problem;
import org.junit.jupiter.api.Test;

import static io.idempotent.internal.value.key.Keys.readKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Keys from properties of marked parameters. */
class PropertyPathTest {
    record Customer(String name, Optional<Bean> card) {}

    record Notification(String notifyId, Customer customer, Map<String, Customer> others, Map<String, ?> more) {}

    static class Bean {
        public String getNumber() {
            return "4711";
        }

        public boolean isPaid() {
            return true;
        }

        public String getURL() {
            return "u";
        }

        public String getFailing() {
            throw new IllegalStateException("secret");
        }
    }

    /** Has an accessor without the prefix "get", like those of Lombok's fluent style. */
    static class Fluent {
        private final String number = "4712";

        public String number() {
            return number;
        }

        public String next() {
            throw new IllegalStateException("no property");
        }
    }

    /** Has the getter name that Lombok generates for the field {@code xId}. */
    static class Spelled {
        private final String xId = "x";

        public String getXId() {
            return xId;
        }
    }

    sealed interface Event {
        String id();
    }

    record Placed(int count, String id) implements Event {}

    /** Has no field {@code id}, so the method {@code id()} is not a property. */
    static final class Numbered implements Event {
        @Override
        public String id() {
            throw new IllegalStateException("no property");
        }
    }

    @SuppressWarnings("unused")
    interface Desk<T> {
        void event(@IdempotencyKey("id") Event event);

        void message(@IdempotencyKey({"id", "data.lines[0].count"}) JsonObject message);

        void one(@IdempotencyKey String channel, int ignored, @IdempotencyKey("notifyId") Notification notification);

        void deep(
                @IdempotencyKey({"customer.name", "customer.card.number", "others['a-b'].name", "more.x.number"})
                        Notification notification);

        void bean(@IdempotencyKey({"number", "paid", "URL"}) Bean bean);

        void fluent(@IdempotencyKey("number") Fluent bean);

        void spelled(@IdempotencyKey({"xId", "XId"}) Spelled bean);

        void nextOne(@IdempotencyKey("next") Fluent bean);

        void failing(@IdempotencyKey("failing") Bean bean);

        void open(@IdempotencyKey("number") Object any, @IdempotencyKey("number") T open);

        void wrong(
                @IdempotencyKey({"notfyId", "customer.nam", "others.x.card.numbr", "", "customer..name"})
                        Notification notification);
    }

    @Test
    void getterOfTwoCapitals_isReadByTheNameOfItsField_too() {
        assertThat(texts("spelled", new Spelled())).containsExactly("x", "x");
    }

    private static List<String> texts(String method, Object... arguments) {
        return readKey(plan(method), arguments).parts().stream()
                .map(CanonicalValue::text)
                .toList();
    }

    private static KeyTemplate plan(String method, String... key) {
        KeyCompiler compiler = compiler(method);
        KeyTemplate template = compiler.compile(List.of(key), List.of(), false);
        assertThat(compiler.problems()).isEmpty();
        return template;
    }

    private static KeyCompiler compiler(String method) {
        return new KeyCompiler(method(method), Desk.class, method);
    }

    private static Method method(String name) {
        return Stream.of(Desk.class.getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Notification notification(String id) {
        Customer li = new Customer("Li", Optional.of(new Bean()));
        return new Notification(id, li, Map.of("a-b", new Customer("Wu", Optional.empty())), Map.of("x", new Bean()));
    }

    @Test
    void propertyAndParameter_areTwoParts() {
        assertThat(texts("one", "wechat", 1, notification("n1"))).containsExactly("wechat", "n1");
    }

    @Test
    void paths_goThroughRecordsBeansOptionalsAndMaps() {
        assertThat(texts("deep", notification("n1"))).containsExactly("Li", "4711", "Wu", "4711");
        assertThat(texts("bean", new Bean())).containsExactly("4711", "true", "u");
        assertThat(texts("fluent", new Fluent())).containsExactly("4712");
        assertThat(texts("open", new Bean(), new HashMap<>(Map.of("number", 7))))
                .containsExactly("4711", "7");
    }

    @Test
    void interfaceAccessors_readRecordComponents() {
        assertThat(texts("event", new Placed(5, "e1"))).containsExactly("e1");
        assertThatThrownBy(() -> texts("event", new Numbered()))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
    }

    @Test
    void jsonScalars_equalJavaValues() {
        JsonObject message = Json.createObjectBuilder()
                .add("id", "m1")
                .add(
                        "data",
                        Json.createObjectBuilder()
                                .add(
                                        "lines",
                                        Json.createArrayBuilder()
                                                .add(Json.createObjectBuilder().add("count", 1.50))))
                .build();
        assertThat(texts("message", message)).containsExactly("m1", "1.5");
        assertThatThrownBy(() -> texts(
                        "message", Json.createObjectBuilder().addNull("id").build()))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
    }

    @Test
    void nullInsideAPath_isAMissingKey() {
        Notification noCard = new Notification("n", new Customer("Li", Optional.empty()), Map.of(), Map.of());

        assertThatThrownBy(() -> texts("deep", noCard))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING)
                .hasMessageContaining("@IdempotencyKey(\"customer.card.number\")")
                .hasMessageContaining("is null or blank");
        assertThatThrownBy(() -> texts("one", "wechat", 1, null))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
    }

    @Test
    void failingGetter_isAMissingKey_withItsMessageRedacted() {
        assertThatThrownBy(() -> texts("failing", new Bean()))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING)
                .hasMessageContaining("IllegalStateException")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> texts("open", "text", Map.of()))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
    }

    @Test
    void methodsWithPossibleSideEffects_areNotProperties() {
        KeyCompiler compiler = compiler("nextOne");
        compiler.compile(List.of(), List.of(), false);
        assertThat(compiler.problems())
                .singleElement()
                .extracting(Problem::text)
                .asString()
                .contains(" has number");
    }

    @Test
    void unknownProperties_doNotDeploy() {
        KeyCompiler compiler = compiler("wrong");
        compiler.compile(List.of(), List.of(), false);

        String label = "@IdempotencyKey(\"%s\") notification ";
        String remedy = "; list all the properties that together identify a call in @IdempotencyKey({...})";
        String syntax =
                "is not a property path; key expressions only read properties, without operators or method" + " calls";
        assertThat(compiler.problems())
                .extracting(Problem::text)
                .containsExactly(
                        label.formatted("notfyId") + "names 'notfyId', but " + Notification.class.getName()
                                + " has customer, more, notifyId, others" + remedy,
                        label.formatted("customer.nam") + "names 'nam', but " + Customer.class.getName()
                                + " has card, name" + remedy,
                        label.formatted("others.x.card.numbr") + "names 'numbr', but " + Bean.class.getName()
                                + " has URL, failing, number, paid" + remedy,
                        label.formatted("") + syntax + remedy,
                        label.formatted("customer..name") + syntax + remedy);
    }
}
