// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

import io.idempotent.internal.support.types.UnusableValueException;
import io.idempotent.internal.value.result.SampleResults.Account;
import io.idempotent.internal.value.result.SampleResults.AllArguments;
import io.idempotent.internal.value.result.SampleResults.Basket;
import io.idempotent.internal.value.result.SampleResults.Cart;
import io.idempotent.internal.value.result.SampleResults.Child;
import io.idempotent.internal.value.result.SampleResults.ComponentOfAHiddenType;
import io.idempotent.internal.value.result.SampleResults.Computing;
import io.idempotent.internal.value.result.SampleResults.ConfidentialComponent;
import io.idempotent.internal.value.result.SampleResults.Discounted;
import io.idempotent.internal.value.result.SampleResults.Entity;
import io.idempotent.internal.value.result.SampleResults.Failure;
import io.idempotent.internal.value.result.SampleResults.FinalField;
import io.idempotent.internal.value.result.SampleResults.Fluent;
import io.idempotent.internal.value.result.SampleResults.ForgetfulAccount;
import io.idempotent.internal.value.result.SampleResults.FragilePart;
import io.idempotent.internal.value.result.SampleResults.GettersOnly;
import io.idempotent.internal.value.result.SampleResults.HalfOfTheSetters;
import io.idempotent.internal.value.result.SampleResults.HiddenComponent;
import io.idempotent.internal.value.result.SampleResults.IgnoredComponent;
import io.idempotent.internal.value.result.SampleResults.Line;
import io.idempotent.internal.value.result.SampleResults.Masking;
import io.idempotent.internal.value.result.SampleResults.NamedAccount;
import io.idempotent.internal.value.result.SampleResults.OnlyADay;
import io.idempotent.internal.value.result.SampleResults.Order;
import io.idempotent.internal.value.result.SampleResults.PanacheAccount;
import io.idempotent.internal.value.result.SampleResults.Parcel;
import io.idempotent.internal.value.result.SampleResults.Parent;
import io.idempotent.internal.value.result.SampleResults.Pin;
import io.idempotent.internal.value.result.SampleResults.Pocket;
import io.idempotent.internal.value.result.SampleResults.Point;
import io.idempotent.internal.value.result.SampleResults.Polite;
import io.idempotent.internal.value.result.SampleResults.ProtectedAccount;
import io.idempotent.internal.value.result.SampleResults.ReadOnlyComponent;
import io.idempotent.internal.value.result.SampleResults.Refund;
import io.idempotent.internal.value.result.SampleResults.Rounded;
import io.idempotent.internal.value.result.SampleResults.SecretPart;
import io.idempotent.internal.value.result.SampleResults.Shipment;
import io.idempotent.internal.value.result.SampleResults.Silent;
import io.idempotent.internal.value.result.SampleResults.Spelled;
import io.idempotent.internal.value.result.SampleResults.XmlAccount;
import io.idempotent.spi.ResultCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** Each common kind of result is either read back unchanged or rejected. */
class RoundTripCheckTest {
    private static final JsonbResultCodec JSON = new JsonbResultCodec();

    interface Declared {
        List<HalfOfTheSetters> receipts();

        Collection<String> collection();

        Set<String> set();

        Set<Entity> entities();

        SortedSet<String> sorted();

        Deque<String> queue();

        Map<String, Integer> map();

        Map<Point, String> keyed();

        Map<Instant, Integer> history();

        Map<String, Object> objects();

        List<Object> anything();

        Optional<Point> optional();
    }

    private static Type declared(String method) {
        try {
            return Declared.class.getDeclaredMethod(method).getGenericReturnType();
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @SuppressWarnings("JavaUtilDate") // Applications return java.util.Date.
    static List<Arguments> right() {
        Order order = new Order();
        order.lines.add(new Line());
        Polite polite = new Polite();
        Timestamp wholeMillis = Timestamp.from(Instant.ofEpochMilli(5));
        return List.of(
                arguments(new GettersOnly("1", BigDecimal.TEN), GettersOnly.class),
                arguments(new Fluent().number("1"), Fluent.class),
                arguments(new HalfOfTheSetters().at(Instant.EPOCH), HalfOfTheSetters.class),
                arguments(new Computing("1"), Computing.class),
                arguments(new Cart(List.of()), Cart.class),
                arguments(new Spelled().with("a"), Spelled.class),
                arguments(polite, Polite.class),
                arguments(order, Order.class),
                arguments(new Parcel().with("a", "b", "b", "c"), Parcel.class),
                arguments(new Account(), Account.class),
                arguments(new PanacheAccount(), PanacheAccount.class),
                arguments(new ForgetfulAccount(), ForgetfulAccount.class),
                arguments(new HiddenComponent("A", null), HiddenComponent.class),
                arguments(new Rounded(new BigDecimal("1.25")), Rounded.class),
                arguments(new OnlyADay(LocalDate.EPOCH, "\ud83d"), OnlyADay.class),
                arguments(
                        new Shipment(
                                new LinkedHashSet<>(List.of("b", "a")),
                                new TreeMap<>(Map.of("x", new Point(1, 2))),
                                List.of(new Point[] {new Point(1, 2)}, new Point[0]),
                                Optional.of(new Point(3, 4))),
                        Shipment.class),
                arguments("cut within a character \ud83d", String.class),
                arguments("whole \ud83d\ude00, cut \ude00", String.class),
                arguments('\ud83d', char.class),
                arguments(-0.0, double.class),
                arguments(new Date(5), Date.class),
                arguments(wholeMillis, Date.class),
                arguments(Timestamp.from(Instant.ofEpochSecond(1, 123_456_789)), Date.class),
                arguments(Calendar.getInstance(), Calendar.class),
                arguments(ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"), ZonedDateTime.class),
                arguments(ZoneId.of("Europe/Berlin"), ZoneId.class),
                arguments(Instant.MAX, Instant.class),
                arguments(new BigInteger("9".repeat(2_000)), BigInteger.class),
                arguments(new ArrayDeque<>(List.of("b", "a")), declared("collection")),
                arguments(Collections.unmodifiableSet(new LinkedHashSet<>(List.of("b", "a"))), declared("set")),
                arguments(new TreeSet<>(List.of("b", "a")), declared("sorted")),
                arguments(Map.of(new Point(1, 2), "a"), declared("keyed")),
                arguments(Map.of(Instant.EPOCH, 1, Instant.MAX, 2), declared("history")),
                arguments(new ReadOnlyComponent("A"), ReadOnlyComponent.class),
                arguments(new SecretPart(), SecretPart.class),
                arguments(new AllArguments("1"), AllArguments.class),
                arguments(new FinalField("1"), FinalField.class),
                arguments(Map.of("a", 5L), declared("objects")),
                arguments(Map.of("a", "b", "c", true), declared("objects")),
                arguments(Optional.of(new Point(1, 2)), declared("optional")));
    }

    @ParameterizedTest
    @MethodSource("right")
    void result_survivesTheRoundTrip(Object result, Type type) {
        Object again = JSON.read(new RoundTripCheck(JSON, type).write(result), type);

        assertThat(new Comparison().difference(result, again)).isNull();
        assertThat(new RoundTripCheck(JSON, type).write(again)).isNotEmpty();
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // One of the results is a StringBuilder.
    static List<Arguments> rejected() {
        Order cycle = new Order();
        cycle.lines.add(new Line());
        cycle.lines.get(0).order = cycle;
        Parent parent = new Parent();
        parent.children.add(new Child());
        parent.children.get(0).parent = parent;
        Masking masking = new Masking();
        masking.setIban("DE1234");
        NamedAccount named = new NamedAccount();
        named.pin = "TOPSECRET";
        XmlAccount xml = new XmlAccount();
        xml.setPin("TOPSECRET");
        ForgetfulAccount forgetful = new ForgetfulAccount();
        forgetful.pin = "TOPSECRET";
        Parcel fragile = new Parcel().with("a");
        fragile.parts.add(new FragilePart());
        Basket basket = new Basket();
        basket.customer = "A";
        Entity entity = new Entity();
        entity.secret = "TOPSECRET";
        SortedSet<String> backwards = new TreeSet<>(Comparator.reverseOrder());
        backwards.addAll(List.of("a", "b"));
        ProtectedAccount hidden = new ProtectedAccount();
        hidden.setPin("TOPSECRET");
        return List.of(
                arguments(hidden, ProtectedAccount.class),
                arguments(new SecretPart("TOPSECRET"), SecretPart.class),
                arguments(new ConfidentialComponent("A", "TOPSECRET"), ConfidentialComponent.class),
                arguments(new ComponentOfAHiddenType("A", new Pin("TOPSECRET")), ComponentOfAHiddenType.class),
                arguments(new Refund(), HalfOfTheSetters.class),
                arguments(List.of(new HalfOfTheSetters(), new Refund()), declared("receipts")),
                arguments(new Pocket(), Pocket.class),
                arguments(Silent.of("TOPSECRET"), Silent.class),
                arguments(masking, Masking.class),
                arguments(cycle, Order.class),
                arguments(parent, Parent.class),
                arguments(new Account().pin("TOPSECRET"), Account.class),
                arguments(named, NamedAccount.class),
                arguments(xml, XmlAccount.class),
                arguments(forgetful, ForgetfulAccount.class),
                arguments(new HiddenComponent("A", "TOPSECRET"), HiddenComponent.class),
                arguments(new IgnoredComponent("A", "TOPSECRET"), IgnoredComponent.class),
                arguments(new Rounded(new BigDecimal("1.255")), Rounded.class),
                arguments(new Discounted(BigDecimal.TEN), Discounted.class),
                arguments(basket, Basket.class),
                arguments(fragile, Parcel.class),
                arguments(new Failure(), Failure.class),
                arguments(Set.of(entity), declared("entities")),
                arguments(backwards, declared("sorted")),
                arguments(Double.NaN, double.class),
                arguments(new AtomicLong(5), AtomicLong.class),
                arguments(new Locale("no", "NO", "NY"), Locale.class),
                arguments(5L, Number.class),
                arguments(new StringBuilder("a"), CharSequence.class),
                arguments("a", Object.class),
                arguments(List.of(new Point(1, 2)), declared("anything")));
    }

    @ParameterizedTest
    @MethodSource("rejected")
    void isRejected_andNotQuoted(Object result, Type type) {
        assertThatThrownBy(() -> new RoundTripCheck(JSON, type).write(result))
                .isInstanceOf(RuntimeException.class)
                .satisfies(refusal ->
                        assertThat(String.valueOf(refusal.getMessage())).doesNotContain("TOPSECRET"));
    }

    @Test
    void mapsOfObject_areStoredAlike_whateverTheOperationHasReturnedBefore() {
        Type type = declared("objects");
        RoundTripCheck check = new RoundTripCheck(JSON, type, 200);
        List<Map<String, Object>> results = List.of(
                Map.of("amount", 1),
                Map.of("amount", 2L, "price", new BigDecimal("1.10")),
                Map.of("tiny", 3, "price", new BigDecimal("1E-10"), "large", new BigDecimal("1234567890123456789.50")),
                Map.of("day", Year.of(2027)),
                Map.of("amount", 4));

        for (Map<String, Object> result : results) {
            byte[] stored = check.write(result);
            assertThat(stored).isEqualTo(new RoundTripCheck(JSON, type).write(result));
            assertThat(JSON.read(stored, type)).isEqualTo(result);
        }
        Map<String, Object> fitsOnlyAsPlainJson = Map.of("text", "x".repeat(185));
        assertThat(JSON.read(check.write(fitsOnlyAsPlainJson), type)).isEqualTo(fitsOnlyAsPlainJson);
        check.write(results.getFirst());
        assertThatThrownBy(() -> check.write(Map.of("pin", new Account().pin("1234"))))
                .isInstanceOf(RuntimeException.class);
    }

    @Test
    void message_namesTheDifferingField() {
        assertThatExceptionOfType(UnusableValueException.class)
                .isThrownBy(() -> new RoundTripCheck(JSON, Account.class).write(new Account().pin("TOPSECRET")))
                .withMessage("'pin' of " + Account.class.getName() + " would come back as null, because an annotation"
                        + " such as @JsonbTransient or @XmlTransient hides it");
        assertThatExceptionOfType(UnusableValueException.class)
                .isThrownBy(() -> new RoundTripCheck(JSON, HalfOfTheSetters.class).write(new Refund()))
                .withMessage("it is a " + Refund.class.getName() + ", and would come back as a "
                        + HalfOfTheSetters.class.getName());
        assertThatExceptionOfType(UnusableValueException.class)
                .isThrownBy(() -> new RoundTripCheck(JSON, declared("receipts")).write(List.of(new Refund())))
                .withMessageContaining("subclass");
        assertThatExceptionOfType(UnusableValueException.class)
                .isThrownBy(() -> new RoundTripCheck(JSON, declared("collection")).write(new HashSet<>(Set.of("a"))))
                .withMessage("it is a java.util.HashSet, and would come back as a java.util.ArrayList");
    }

    /** Counts how often a result is read while it is stored. */
    private static final class Counting implements ResultCodec {
        private int reads;

        @Override
        public byte[] write(Object result, Type type) {
            return JSON.write(result, type);
        }

        @Override
        public Object read(byte[] content, Type type) {
            reads++;
            return JSON.read(content, type);
        }
    }

    @Test
    void customCodec_isCheckedEveryTime_exceptForStrings() {
        Counting codec = new Counting();
        RoundTripCheck points = new RoundTripCheck(codec, Point.class);
        points.write(new Point(1, 2));
        points.write(new Point(1, 2));
        new RoundTripCheck(codec, String.class).write("a");

        assertThat(codec.reads).isEqualTo(2);
    }

    /** Escapes its string for HTML, so each deserialization escapes it once more. */
    public record Escaped(String text) {
        public Escaped {
            text = text.replace("&", "&amp;");
        }
    }

    public record Titled(int number, Escaped title) {}

    @Test
    void recordAlteredByItsConstructor_isRejected_evenAfterOnePassed() {
        RoundTripCheck pages = new RoundTripCheck(JSON, Titled.class);
        assertThatCode(() -> pages.write(new Titled(1, new Escaped("Pears")))).doesNotThrowAnyException();
        assertThatThrownBy(() -> pages.write(new Titled(2, new Escaped("Pears & plums"))))
                .isInstanceOf(UnusableValueException.class);
    }

    @Test
    void checkIsSkipped_onlyForClosedTypes() {
        RoundTripCheck receipts = new RoundTripCheck(JSON, HalfOfTheSetters.class);
        assertThatCode(() -> receipts.write(new HalfOfTheSetters().at(Instant.EPOCH)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> receipts.write(new Refund())).isInstanceOf(UnusableValueException.class);

        RoundTripCheck accounts = new RoundTripCheck(JSON, HiddenComponent.class);
        assertThatCode(() -> accounts.write(new HiddenComponent("A", null))).doesNotThrowAnyException();
        assertThatThrownBy(() -> accounts.write(new HiddenComponent("A", "1")))
                .isInstanceOf(UnusableValueException.class);

        RoundTripCheck rounded = new RoundTripCheck(JSON, Rounded.class);
        assertThatCode(() -> rounded.write(new Rounded(new BigDecimal("1.25")))).doesNotThrowAnyException();
        assertThatThrownBy(() -> rounded.write(new Rounded(new BigDecimal("1.255"))))
                .isInstanceOf(UnusableValueException.class);
    }
}
