// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.datatype.DatatypeFactory;
import javax.xml.datatype.Duration;
import javax.xml.datatype.XMLGregorianCalendar;
import javax.xml.namespace.QName;
import javax.xml.parsers.DocumentBuilderFactory;

import jakarta.activation.DataHandler;
import jakarta.xml.bind.JAXBElement;

import io.idempotent.KeyInvalidException;
import io.idempotent.KeyMissingException;
import io.idempotent.internal.support.settings.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The classes that xjc generates, in keys and payloads. */
class XmlValuesTest {
    private static final DatatypeFactory XML = DatatypeFactory.newDefaultInstance();

    private final Keys keys = new Keys(Desk.class);

    interface Desk {
        void place(Order order);

        void note(JAXBElement<String> note);

        void plan(String id, XMLGregorianCalendar delivery, QName service, Duration rental, JAXBElement<String> note);

        void file(String id, Claim claim);

        void attach(String id, int pages, DataHandler scan);
    }

    public static class Order {
        public String id = "O-1";
        public XMLGregorianCalendar due;
        public Duration term;
        public QName kind;
        public Iban iban;
        public List<JAXBElement<? extends XMLGregorianCalendar>> dates;
        public List<Object> any;
        public Map<QName, String> otherAttributes;
    }

    public static class Claim {
        public int amount;
        public List<Page> pages;
        private String secret;
    }

    record Page(int number, JAXBElement<DataHandler> scan) {}

    record Extensible(List<Element> any) {}

    public static class Iban extends JAXBElement<String> {
        protected static final QName NAME = new QName("iban");

        Iban(String value) {
            super(NAME, String.class, Order.class, value);
        }
    }

    static class Cached {
        public String id = "O-1";
        public transient Object cache;
    }

    @ParameterizedTest
    @CsvSource({
        "2030-05-01T10:00:00Z, 2030-05-01T12:00:00.000+02:00",
        "2029-12-31T23:30:00.5Z, 2030-01-01T00:30:00.50+01:00",
        "2030-05-01T10:00:00.0000000001Z, 2030-05-01T10:00:00.00000000010-00:00",
        "2030-05-01T10:00:00, 2030-05-01T10:00:00.0",
        "2030-06-01T00:00:00, 2030-05-31T24:00:00",
        "12345678901-05-01T10:00:00Z, 12345678901-05-01T11:00:00+01:00",
        "0001-01-01T00:00:00, 0001-01-01T00:00:00.0",
        "0000-12-31T23:00:00Z, 0001-01-01T00:00:00+01:00",
        "23:30:00Z, 00:30:00+01:00",
        "00:00:00, 24:00:00",
        "2030-05-01, 2030-05-01",
        "2030-05-01Z, 2030-05-01+00:00",
        "2030-05-01+02:00, 2030-05-01+02:00",
        "2030-05Z, 2030-05-00:00",
        "2030Z, 2030+00:00",
        "--05-01Z, --05-01+00:00",
        "--05Z, --05+00:00",
        "---01Z, ---01+00:00"
    })
    void date_hasOneForm(String form, String spelling) {
        XMLGregorianCalendar date = XML.newXMLGregorianCalendar(spelling);
        String before = date.toXMLFormat();

        assertForm(date, 'x', form);
        assertThat(date.toXMLFormat()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "P14MT0S, P1Y2M",
        "P0MT86400S, P1D",
        "P0MT86400S, PT23H59M60.00S",
        "P1MT0S, P1M",
        "P0MT2592000S, P30D",
        "-P0MT0.5S, -PT0.50S",
        "P0MT0S, -P0D",
        "P0MT0S, -PT0.0S"
    })
    void duration_hasOneForm(String form, String spelling) {
        assertForm(XML.newDuration(spelling), 'd', form);
    }

    @Test
    void name_countsWithoutItsPrefix() {
        assertForm(new QName("urn:a", "gift", "p"), 'Q', "{urn:a}gift");
        assertForm(new QName("gift"), 'Q', "{}gift");
    }

    @Test
    void incompleteDate_isRejected() {
        assertThatThrownBy(() -> Keys.of(XML.newXMLGregorianCalendar()))
                .isInstanceOf(KeyInvalidException.class)
                .hasMessageContaining("form no date");
    }

    @Test
    void element_countsByNameValueAndNil() {
        Iban nil = new Iban("7");
        nil.setNil(true);

        assertThat(Keys.payload(new Iban("7")))
                .isEqualTo(Keys.payload(element("iban", "7")))
                .isEqualTo(Keys.payload(Map.of("name", new QName("iban"), "nil", false, "value", "7")));
        assertThat(Stream.of(new Iban("7"), new Iban("8"), element("card", "7"), nil, new Iban(null), null))
                .map(Keys::payload)
                .doesNotHaveDuplicates();
    }

    @Test
    void elementInAKey_isItsNameAndValue() {
        assertThat(keys.parts("note", "#{note}", new Iban("7"))).isEqualTo(Keys.of(new QName("iban"), "7"));
        assertThat(keys.parts("note", "#{note.value}", new Iban("7"))).isEqualTo(Keys.of("7"));
        assertThat(Keys.of(new Iban("7"))).isNotEqualTo(Keys.of(element("card", "7")));
        assertThatThrownBy(() -> Keys.of(new Iban(null))).isInstanceOf(KeyMissingException.class);
        assertThatThrownBy(() -> Keys.of(new Iban(" "))).isInstanceOf(KeyMissingException.class);
    }

    @Test
    void elementWithFurtherState_isRejected() {
        class Signed extends Iban {
            final String signature = "Ann";

            Signed() {
                super("7");
            }
        }

        assertThatThrownBy(() -> Keys.payload(new Signed())).hasMessageContaining("no canonical form");
    }

    @Test
    void generatedClass_deploysWithoutAProblem() {
        assertThat(problems("place", "#{order.id}", "#{order}")).isEmpty();
        assertThat(SupportedTypes.doubtful(Order.class)).isEmpty();
        assertThat(keys.problems("place", "#{order.due}", "#{order.term}", "#{order.kind}", "#{order.iban}"))
                .isEmpty();
    }

    @Test
    void contentKey_ignoresSpelling_butNotTheOffset() {
        assertThat(contentKey("10:00:00Z"))
                .isEqualTo(contentKey("10:00:00.0+00:00"))
                .isNotEqualTo(contentKey("11:00:00Z"))
                .isNotEqualTo(contentKey("11:00:00+01:00"));
    }

    @Test
    void transientXmlValue_staysOutOfTheStoredFingerprint() {
        for (Object cache :
                List.of(new Iban("7"), new QName("a"), XML.newDuration(1), XML.newXMLGregorianCalendar("2030"))) {
            Cached cached = new Cached();
            cached.cache = cache;

            assertThat(Keys.encoded(
                            PayloadForms.of(cached, "", new ArrayList<>()).first()))
                    .isEqualTo(Keys.payload(new Cached()));
        }
    }

    @ParameterizedTest
    @CsvSource({"delivery-#{id}", "service:#{id}", "rental-#{id}", "note-#{id}"})
    void nameOfAnXmlParameter_canBeALabel(String key) {
        assertThat(problems("plan", key, "#{id}")).isEmpty();
    }

    @Test
    void attachment_isNamedWithItsField_andAsLeftOutOfTheAdvice() {
        assertThat(problems("file", "#{id}", "#{claim}"))
                .singleElement()
                .asString()
                .contains("the field 'pages.scan' that is a jakarta.activation.DataHandler")
                .contains("out of #{claim.amount}. That leaves out claim.pages, claim.secret, so");
        assertThat(problems("attach", "#{id}", "#{scan}"))
                .singleElement()
                .asString()
                .contains("\"#{scan}\" is a jakarta.activation.DataHandler")
                .contains("write \"#{pages}\". That leaves out scan, so");
    }

    @Test
    void wildcardContent_isNamedWithItsField() throws Exception {
        Order order = new Order();
        order.any = List.of(DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .newDocument()
                .createElement("extra"));

        assertThatThrownBy(() -> Keys.payload(order))
                .hasMessageMatching(".*the field 'any' that is a \\S+ElementImpl.*");
        assertThat(SupportedTypes.doubtful(Extensible.class))
                .map(SupportedTypes.Nested::field)
                .hasValue("any");
    }

    private List<CanonicalValue> contentKey(String time) {
        Order order = new Order();
        order.term = XML.newDuration("P1D");
        order.otherAttributes = Map.of(new QName("a"), "b");
        order.dates = List.of(
                new JAXBElement<>(new QName("at"), XMLGregorianCalendar.class, XML.newXMLGregorianCalendar(time)));
        return keys.parts("place", "#{content(order)}", order);
    }

    private static void assertForm(Object value, char tag, String text) {
        assertThat(Keys.payload(value).text()).isEqualTo(text);
        assertThat(Keys.of(value)).containsExactly(new CanonicalValue(tag, text));
    }

    private static JAXBElement<String> element(String name, String value) {
        return new JAXBElement<>(new QName(name), String.class, value);
    }

    private static List<String> problems(String name, String key, String payload) {
        Method method = Stream.of(Desk.class.getMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        KeyCompiler compiler = new KeyCompiler(method, Desk.class, name);
        compiler.compile(List.of(key), List.of(payload), false);
        return compiler.problems().stream().map(Problem::text).toList();
    }
}
