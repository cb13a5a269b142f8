// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.enterprise.util.TypeLiteral;
import jakarta.json.bind.annotation.JsonbNumberFormat;

import io.idempotent.testing.Allocations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** A result that is copied in memory gets the same verdict as one that is read back from its JSON. */
public class PlainValuesTest {
    private static final JsonbResultCodec CODEC = new JsonbResultCodec();

    public record Line(String sku, BigDecimal price) {}

    public record Order(List<Line> lines, Map<String, Double> rates, Set<String> tags, Optional<String> note) {}

    public record Escaping(List<String> names) {
        public Escaping {
            names = names.stream().map(name -> name.replace("&", "&amp;")).toList();
        }
    }

    /** Its constructor depends on the order of a set, which JSON-B does not restore. */
    public record Route(Set<String> stops, String label) {
        public Route {
            label = String.join("-", stops);
        }
    }

    public record Ranking(Map<String, Integer> points, String winner) {
        public Ranking {
            winner = points.keySet().iterator().next();
        }
    }

    public record Rounded(@JsonbNumberFormat("0.0") BigDecimal amount) {}

    public record Masked(String card) {
        public String getCard() {
            return card.replaceAll("\\d", "*");
        }
    }

    public static class Base {
        public long id;
    }

    public static class Person extends Base {
        private String name = "nobody";

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name == null ? "nobody" : name.toLowerCase(Locale.ROOT);
        }
    }

    /** Its setter changes the objects that it gets. */
    public static class Team {
        private List<Person> members;

        public List<Person> getMembers() {
            return members;
        }

        public void setMembers(List<Person> members) {
            members.forEach(member -> member.id = Math.abs(member.id));
            this.members = members;
        }
    }

    private static Person person(String name, long id) {
        Person person = new Person();
        person.name = name;
        person.id = id;
        return person;
    }

    private static Team team(Person... members) {
        Team team = new Team();
        team.members = List.of(members);
        return team;
    }

    private static Order order(List<Line> lines, Double rate) {
        return new Order(lines, Map.of("EUR", rate), Set.of("new"), Optional.of("urgent"));
    }

    static Stream<Arguments> resultsAfterAGoodOne() {
        Order good = order(List.of(new Line("a", BigDecimal.ONE)), 1.5);
        Person ann = person("ann", 1);
        return Stream.of(
                arguments(good, order(Arrays.asList(null, new Line(null, new BigDecimal("1E+3"))), 0.1)),
                arguments(good, order(List.of(), -0.0)),
                arguments(good, order(null, Double.NaN)),
                arguments(good, new Order(List.of(), Map.of(), Set.of(), null)),
                arguments(new Escaping(List.of("a")), new Escaping(List.of("a&b"))),
                arguments(new Rounded(new BigDecimal("1.5")), new Rounded(new BigDecimal("1.55"))),
                arguments(new Route(Set.of("a"), ""), new Route(new LinkedHashSet<>(List.of("b", "a")), "")),
                arguments(
                        new Ranking(Map.of("a", 1), ""),
                        new Ranking(new TreeMap<>(Map.of("a", 1, "b", 2)).descendingMap(), "")),
                arguments(new Masked("none"), new Masked("4711")),
                arguments(ann, person("Bob", 2)),
                arguments(ann, person(null, 2)),
                arguments(ann, new Person() {}),
                arguments(team(ann), team(ann, person("bob", -2))));
    }

    @ParameterizedTest
    @MethodSource("resultsAfterAGoodOne")
    void verdict_doesNotDependOnEarlierResults(Object good, Object later) {
        RoundTripCheck experienced = new RoundTripCheck(CODEC, good.getClass());
        experienced.check(good);
        RoundTripCheck fresh = new RoundTripCheck(new JsonbResultCodec(), good.getClass());

        assertThat(verdict(experienced, later)).isEqualTo(verdict(fresh, later));
    }

    private static String verdict(RoundTripCheck check, Object result) {
        try {
            RoundTripCheck.Written written = check.check(result);
            return new String(written.content(), StandardCharsets.UTF_8);
        } catch (RuntimeException rejected) {
            return "rejected: " + rejected.getMessage();
        }
    }

    @Test
    void copyInMemory_leavesTheResultUnchanged() {
        RoundTripCheck check = new RoundTripCheck(CODEC, Team.class);
        check.check(team(person("ann", 1)));
        Person bob = person("bob", -2);

        verdict(check, team(bob));

        assertThat(bob.id).isEqualTo(-2);
    }

    @Test
    void mapsOfAnyValues_areReplayedWithTheirClasses() {
        Type rows = new TypeLiteral<List<Map<String, Object>>>() {}.getType();
        RoundTripCheck check = new RoundTripCheck(CODEC, rows);
        List<Object> values = Arrays.asList(
                null,
                true,
                Long.MIN_VALUE,
                (short) 1,
                1e-300,
                1.5f,
                new BigDecimal("1.10"),
                new BigDecimal("1E+3"),
                "",
                "a \"b\" \\ \n \u00e4 \ud83d",
                new UUID(1, 2),
                LocalDate.of(2027, 1, 5),
                LocalDate.MAX,
                Instant.ofEpochSecond(1, 2),
                LocalDateTime.of(2027, 1, 5, 0, 0),
                OffsetDateTime.parse("2027-01-05T00:00:00.000000001+05:45"),
                List.of(1, List.of()),
                Map.of(1, 2),
                Set.of(1));

        for (Object value : values) {
            List<Map<String, Object>> result = List.of(Map.of("id", 1), Collections.singletonMap("value", value));

            assertThat(check.read(check.write(result), rows)).isEqualTo(result);
        }
    }

    @Test
    void codec_analyzesATypeOnlyOnce() {
        Order order = order(List.of(new Line("a", BigDecimal.ONE)), 1.5);
        RoundTripCheck check = new RoundTripCheck(CODEC, Order.class);
        long checking = Allocations.of(() -> check.check(order));

        assertThat(Allocations.of(() -> CODEC.write(order, Order.class))).isLessThan(2 * checking);
    }

    @Test
    void bytes_areReadDespiteEscapes() {
        byte[] escaped = "\"\\/\\/79BA\\u003d\\u003d\"".getBytes(StandardCharsets.UTF_8);

        assertThat(CODEC.read(escaped, byte[].class)).isEqualTo(new byte[] {-1, -2, -3, 4});
    }

    static Stream<Arguments> plainResults() {
        return Stream.of(
                arguments(Order.class, order(many(index -> new Line(null, BigDecimal.valueOf(index, 2))), 1.5)),
                arguments(new TypeLiteral<List<Person>>() {}.getType(), many(index -> person("p" + index, index))),
                arguments(byte[].class, new byte[50_000]));
    }

    private static <T> List<T> many(Function<Integer, T> element) {
        return IntStream.range(0, 500).boxed().map(element).toList();
    }

    @ParameterizedTest
    @MethodSource("plainResults")
    void plainResult_costsLittleMoreThanWritingIt(Type type, Object result) {
        RoundTripCheck check = new RoundTripCheck(CODEC, type);
        long writing = Allocations.of(() -> CODEC.writePlain(result, type, Integer.MAX_VALUE));

        assertThat(Allocations.of(() -> check.check(result))).isLessThan(2 * writing);
        assertThat(check.read(check.write(result), type))
                .usingRecursiveComparison()
                .isEqualTo(result);
    }
}
