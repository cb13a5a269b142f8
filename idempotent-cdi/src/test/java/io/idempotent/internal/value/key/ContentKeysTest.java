// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import jakarta.json.Json;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Empty;
import io.idempotent.IdempotencyKey;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyPart;
import io.idempotent.Refusal;
import io.idempotent.internal.key.ContentKeysTest.Notice;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.util.Utf8;
import org.eclipse.persistence.indirection.IndirectList;
import org.hibernate.collection.spi.PersistentBag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** With {@code content(...)}, equal values are one key, and different values never are. */
@SuppressWarnings({"unused", "serial"})
class ContentKeysTest {
    private static final Keys KEYS = new Keys(Desk.class);

    record Box(Object content) {}

    record Masked(String card) {
        @Override
        public String card() {
            return "****";
        }
    }

    interface Buy {
        record Order(int count) {}

        enum Kind {
            NOW
        }
    }

    interface Sell {
        record Order(int count) {}

        enum Kind {
            NOW
        }
    }

    static class Bean {
        private final transient String note;
        private final Bean self = this;

        Bean(String note) {
            this.note = note;
        }

        public String getNote() {
            return note;
        }
    }

    static class SubBean extends Bean {
        SubBean(String note) {
            super(note);
        }
    }

    static class Hidden extends Bean {
        transient String secret;

        Hidden() {
            super("a");
        }
    }

    static class Hashed {
        String name;
        int hash;
    }

    static class Tagged extends ArrayList<String> {
        final String tag;

        Tagged(String tag, String... elements) {
            super(List.of(elements));
            this.tag = tag;
        }
    }

    static class Paged extends AbstractList<String> {
        public final Object page;

        Paged(Object page) {
            this.page = page;
        }

        @Override
        public String get(int index) {
            return "a";
        }

        @Override
        public int size() {
            return 1;
        }
    }

    interface Desk {
        void any(Object form);

        void notice(Notice notice);

        void hidden(List<Hidden> forms);

        void named(Box content);

        void marked(@IdempotencyKey("content(content)") Box box);
    }

    private static List<CanonicalValue> key(Object value) {
        List<CanonicalValue> parts = KEYS.parts("any", "#{content(form)}", value);
        assertThat(Keys.of(KeyPart.content(value))).isEqualTo(parts);
        return parts;
    }

    private static List<List<CanonicalValue>> keysOfDifferentValues() throws IOException {
        List<Object> values = List.of(
                "",
                " ",
                "#{id}",
                1,
                "1",
                new Notice("a", null, null),
                new Notice(null, "a", null),
                new Notice("a", "", null),
                new Notice("a", "", List.of()),
                new Notice("a", "", List.of(1L, 2L)),
                new Notice("a", "", List.of(2L, 1L)),
                new Box("x".repeat(10_000) + 1),
                new Box("x".repeat(10_000) + 2),
                new Box(null),
                new Box(Optional.empty()),
                new Masked("1"),
                new Masked("2"),
                new Buy.Order(1),
                new Sell.Order(1),
                List.of(new Buy.Order(1)),
                new Sell.Order[] {new Sell.Order(1)},
                Buy.Kind.NOW,
                Sell.Kind.NOW,
                Map.of(Buy.Kind.NOW, 1),
                Map.of(Sell.Kind.NOW, 1),
                new Bean("a"),
                new Bean("b"),
                new SubBean("a"),
                new Tagged(null),
                new Tagged("a"),
                new Tagged("b"),
                new Tagged("a", "a"),
                new Paged(1),
                new Paged(2),
                new Paged(List.of(1)),
                new Paged(List.of(2)),
                new Paged(new Bean("a")),
                new Paged(new Bean("b")),
                List.of(),
                Set.of(),
                Map.of(),
                Arrays.asList("a", null),
                Arrays.asList(null, "a"),
                new ObjectMapper().readTree("{\"a\": null}"),
                OffsetDateTime.parse("2026-01-01T08:00+08:00"),
                OffsetDateTime.parse("2026-01-01T00:00Z"),
                Empty.parseFrom(new byte[] {8, 1}),
                Empty.parseFrom(new byte[] {8, 2}));
        return values.stream().map(ContentKeysTest::key).toList();
    }

    @Test
    void differentValues_haveDifferentKeys_andTheirCopiesTheSame() throws IOException {
        assertThat(keysOfDifferentValues()).doesNotHaveDuplicates().isEqualTo(keysOfDifferentValues());
    }

    /** Hibernate creates a bag with elements only inside a session. */
    private static final class LoadedBag extends PersistentBag<String> {
        LoadedBag(String element) {
            collection = new ArrayList<>(List.of(element));
            setInitialized();
        }
    }

    @Test
    void orderOfSetsAndMaps_andTheirImplementation_doNotCount() throws IOException {
        assertThat(key(new LinkedHashSet<>(List.of(1, 2)))).isEqualTo(key(new LinkedHashSet<>(List.of(2L, 1L))));
        assertThat(key(new GenericData.Array<>(
                        Schema.createArray(Schema.create(Schema.Type.STRING)), List.of(new Utf8("a")))))
                .isEqualTo(key(List.of("a")));
        assertThat(key(new LoadedBag("a")))
                .isEqualTo(key(new IndirectList<>(List.of("a"))))
                .isEqualTo(key(List.of("a")));
        try (var json = Json.createReader(new StringReader("{\"b\": [1.5], \"a\": \"\"}"))) {
            assertThat(key(json.read()))
                    .isEqualTo(key(new ObjectMapper().readTree("{\"a\": \"\", \"b\": [1.5]}")))
                    .isEqualTo(key(Map.of("a", "", "b", List.of(new BigDecimal("1.50")))));
        }
    }

    @Test
    void fieldThatMayBeContent_failsDeployment_orElseTheCall() {
        Box captured = new Box(1);
        class Local {
            Box box() {
                return captured;
            }
        }
        assertThat(KEYS.problems("hidden", "#{content(forms)}"))
                .singleElement()
                .asString()
                .contains("'secret'");
        assertThat(KEYS.problems("hidden", "#{forms}"))
                .singleElement()
                .asString()
                .doesNotContain("content(");
        for (Object value : List.of(new Hidden(), new Hashed(), new Local())) {
            assertThatThrownBy(() -> key(new Box(value)))
                    .isInstanceOf(KeyInvalidException.class)
                    .hasMessageContaining("may or may not be content");
        }
        for (Object value : List.of(new Object(), new StringReader(""), (Runnable) () -> {})) {
            assertThatThrownBy(() -> key(value)).hasMessageContaining("has no canonical form");
        }
    }

    @Test
    void nullValue_isAnAbsentPart() {
        assertThatThrownBy(() -> key(null)).hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThat(Keys.of("a", KeyPart.content(null))).isEqualTo(Keys.of("a", KeyPart.optional(null)));
    }

    @Test
    void parameterAndPropertyNamedContent_keepTheirMeaning() {
        assertThat(KEYS.parts("named", "#{content.content}", new Box("a")))
                .isEqualTo(KEYS.parts("named", "#{content}", new Box("a")))
                .isEqualTo(Keys.of("a"));
        assertThat(KEYS.parts("named", "#{content(content.content)}", new Box("a")))
                .isEqualTo(KEYS.read("marked", List.of(), new Box("a")).parts())
                .isEqualTo(key("a"));
    }

    @Test
    void advice_namesTheOption() {
        assertThat(KEYS.problems("notice", "#{notice}"))
                .singleElement()
                .asString()
                .contains("use #{content(notice)}");
        assertThat(KEYS.problems("notice", "#{content(notise)}"))
                .singleElement()
                .asString()
                .endsWith("out of #{content(notice)}");
    }

    @Test
    void shape_hasTheNamesOfTheClasses() throws NoSuchMethodException {
        KeyTemplate template = new KeyCompiler(Desk.class.getMethod("notice", Notice.class), Desk.class, "notice")
                .compile(List.of("#{content(notice)}"), List.of(), false);
        String classes = "content(" + Notice.class.getName() + ")";
        assertThat(Shapes.ofDigest(template)).containsExactly(classes);
        assertThat(Shapes.ofKey(template))
                .containsExactly("#{content(notice)} {title: text, remark: text, readers: [number]} as " + classes);
    }

    @Test
    void key_isAsPublished_andItsTextFindsIt() throws IOException {
        var key = KEYS.read("notice", List.of("#{content(notice)}"), new Notice("Hi", null, List.of(7L)));
        assertThat(key.text()).matches("sha256:[0-9a-f]{64}");
        assertThat(Files.readString(Path.of(System.getProperty("basedir", "."), "../docs/internals/digest.md")))
                .contains(key.text());
        assertThat(Keys.of(key.text())).isEqualTo(key.parts());
    }
}
