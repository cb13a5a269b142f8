// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

import io.idempotent.KeyPart;
import io.idempotent.Refusal;
import org.hibernate.proxy.LazyInitializer;
import org.junit.jupiter.api.Test;

import static io.idempotent.internal.value.key.Keys.readKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Values that would give different events one key. */
class AccidentalKeysTest {
    private static final Keys KEYS = new Keys(Desk.class);

    /** Has the members that EclipseLink and Hibernate weave into an embeddable. */
    @SuppressWarnings("unused")
    public static class Woven {
        public String _persistence_href = "";
        public String $$_hibernate_tracker = "";
        private boolean _persistence_shouldRefreshFetchGroup;
        private final String number = "A-1";
        private final boolean express = false;

        public boolean _persistence_shouldRefreshFetchGroup() {
            return _persistence_shouldRefreshFetchGroup;
        }

        public LazyInitializer getHibernateLazyInitializer() {
            return null;
        }

        public boolean isExpress() {
            return express;
        }

        public String getText() {
            return number;
        }
    }

    @SuppressWarnings("unused")
    public static class WovenNumber {
        private boolean _persistence_shouldRefreshFetchGroup;
        private final String number = "A-1";
    }

    record Wrapped(double value) {}

    @SuppressWarnings("unused")
    interface Desk {
        void ship(Woven order);

        void number(WovenNumber order);

        void any(Object id);
    }

    @Test
    void wovenMember_isNeitherSuggestedNorListed() {
        for (String key : List.of("#{order}", "#{order.nubmer}")) {
            assertThat(KEYS.problems("ship", key))
                    .singleElement()
                    .asString()
                    .endsWith("the arguments have #{order.express}, #{order.text}")
                    .doesNotContainIgnoringCase("persistence", "hibernate");
        }
    }

    @Test
    void wovenMember_isRejected_atDeploymentOrAtTheCall() {
        for (String member : List.of(
                "_persistence_shouldRefreshFetchGroup",
                "_persistence_href",
                "$$_hibernate_tracker",
                "hibernateLazyInitializer")) {
            assertThat(KEYS.problems("ship", "#{order." + member + "}"))
                    .singleElement()
                    .asString()
                    .contains("has express, text;");
            assertThatThrownBy(() -> KEYS.parts("any", "#{id." + member + "}", new Woven()))
                    .hasMessageContaining("cannot be read");
        }
    }

    @Test
    void wovenValueObject_isItsValue() {
        assertThat(KEYS.parts("number", "#{order}", new WovenNumber())).isEqualTo(Keys.of("A-1"));
    }

    @Test
    void floatingPointWithoutIntegerPrecision_isRejected() {
        for (Object id : List.of(
                0x1p53, -0x1p53, 1.45e18, 0x1p24f, OptionalDouble.of(1e17), new Wrapped(1e17), KeyPart.text(1e17))) {
            assertThatThrownBy(() -> Keys.of(id))
                    .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_INVALID)
                    .hasMessageContaining("parse the id as a long");
        }
        assertThat(Keys.of(0x1p53 - 1, 0x1p24f - 1, 99.9))
                .isEqualTo(Keys.of((1L << 53) - 1, (1 << 24) - 1, new BigDecimal("99.9")));
    }

    @Test
    void largeFloatingPoint_isStillAPayload() {
        assertThat(KeyTemplate.ofValues("op", new Object[] {"A-1"}, new Object[] {1e17})
                        .payload())
                .isEqualTo(KeyTemplate.ofValues("op", new Object[] {"A-1"}, new Object[] {100_000_000_000_000_000L})
                        .payload());
    }

    @Test
    void keyOfDefaultValuesAlone_isRecognised() {
        for (Object unset : List.of(0, 0L, (short) 0, (byte) 0, 0.0, 0f, false, '\0', new Wrapped(0))) {
            assertThat(KEYS.read("any", List.of("event-#{text(id)}"), unset).risks())
                    .as("%s", unset)
                    .contains(new CollisionRisk.OnlyDefaults());
        }
        assertThat(isOnlyDefaults(0, false, KeyPart.optional(null))).isTrue();
        assertThat(isOnlyDefaults("A-1", 0)).isFalse();
        assertThat(isOnlyDefaults("0")).isFalse();
        assertThat(isOnlyDefaults(0.5)).isFalse();
    }

    private static boolean isOnlyDefaults(Object... parts) {
        return KeyTemplate.ofValues("op", parts, new Object[0]).risks().contains(new CollisionRisk.OnlyDefaults());
    }

    @Test
    void cyclicPayload_isReportedAsAPayload() throws NoSuchMethodException {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);
        KeyTemplate template = new KeyCompiler(Desk.class.getMethod("any", Object.class), Desk.class, "any")
                .compile(List.of("job"), List.of("#{id}"), true);
        assertThatThrownBy(() -> readKey(template, new Object[] {cycle}))
                .hasMessageContaining("the part #{id} of the payload is cyclic, or nested more than 32 levels deep");
        assertThatThrownBy(() -> KeyTemplate.ofValues("op", new Object[] {1}, new Object[] {cycle}))
                .hasMessageContaining("the part number 1 of the payload is cyclic");
        assertThat(Refusal.KEY_INVALID.detail()).contains("payload");
    }
}
