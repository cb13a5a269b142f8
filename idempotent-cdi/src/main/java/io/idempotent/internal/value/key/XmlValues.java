// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.xml.datatype.DatatypeConstants;
import javax.xml.datatype.Duration;
import javax.xml.datatype.XMLGregorianCalendar;
import javax.xml.namespace.QName;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.PerClass;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values that JAXB uses for the types of an XML schema: dates, durations, qualified names and elements. XML
 * has several spellings for one value, and they all get the same {@link CanonicalValue}.
 */
final class XmlValues {
    /** The property of a {@code JAXBElement} that has its content. */
    static final String VALUE = "value";

    /** The class is recognized by its name, because JAXB is optional. */
    private static final String ELEMENT = "jakarta.xml.bind.JAXBElement";

    private static final PerClass<Boolean> IS_ELEMENT = new PerClass<>(XmlValues::hasOnlyFieldsOfElement);

    private XmlValues() {}

    static boolean isSingle(Class<?> type) {
        return XMLGregorianCalendar.class.isAssignableFrom(type)
                || Duration.class.isAssignableFrom(type)
                || QName.class.isAssignableFrom(type);
    }

    static Optional<CanonicalValue> single(Object value) {
        if (value instanceof XMLGregorianCalendar date) {
            return Optional.of(encodeDate(date, plain -> hasOffset(plain) ? plain.normalize() : plain));
        }
        if (value instanceof Duration duration) {
            return Optional.of(encodeDuration(duration));
        }
        if (value instanceof QName name) {
            return Optional.of(new CanonicalValue('Q', '{' + name.getNamespaceURI() + '}' + name.getLocalPart()));
        }
        return Optional.empty();
    }

    /** Returns the form of a date or time without converting it to UTC. */
    static CanonicalValue withOffset(XMLGregorianCalendar date) {
        return encodeDate(date, UnaryOperator.identity());
    }

    /** The conversion comes last, because it can give the year 0, and the JDK cannot copy such a date. */
    private static CanonicalValue encodeDate(
            XMLGregorianCalendar date, UnaryOperator<XMLGregorianCalendar> conversion) {
        try {
            return new CanonicalValue(
                    'x', (hasTime(date) ? conversion.apply(withPlainTime(date)) : date).toXMLFormat());
        } catch (IllegalStateException | IllegalArgumentException invalid) {
            throw new UnusableValueException("is an XMLGregorianCalendar whose fields form no date or time of XML");
        }
    }

    /** Returns a copy in which 24:00 is 00:00 of the next day, and the seconds have no trailing zeros. */
    private static XMLGregorianCalendar withPlainTime(XMLGregorianCalendar date) {
        XMLGregorianCalendar local = (XMLGregorianCalendar) date.clone();
        local.setTimezone(0);
        XMLGregorianCalendar plain = local.normalize();
        plain.setTimezone(date.getTimezone());
        BigDecimal fraction = date.getFractionalSecond();
        plain.setFractionalSecond(
                fraction == null || fraction.signum() == 0 ? null : new BigDecimal(CanonicalForms.text(fraction)));
        return plain;
    }

    private static boolean hasTime(XMLGregorianCalendar date) {
        return date.getHour() != DatatypeConstants.FIELD_UNDEFINED;
    }

    private static boolean hasOffset(XMLGregorianCalendar date) {
        return date.getTimezone() != DatatypeConstants.FIELD_UNDEFINED;
    }

    /** XML Schema defines a duration as months and seconds, so a day equals 24 hours, but no month equals 30 days. */
    private static CanonicalValue encodeDuration(Duration duration) {
        BigDecimal months =
                times(duration, DatatypeConstants.YEARS, 12).add(times(duration, DatatypeConstants.MONTHS, 1));
        BigDecimal seconds = times(duration, DatatypeConstants.DAYS, 24 * 60 * 60)
                .add(times(duration, DatatypeConstants.HOURS, 60 * 60))
                .add(times(duration, DatatypeConstants.MINUTES, 60))
                .add(times(duration, DatatypeConstants.SECONDS, 1));
        String sign = duration.getSign() < 0 ? "-" : "";
        return new CanonicalValue(
                'd', sign + "P" + CanonicalForms.text(months) + "MT" + CanonicalForms.text(seconds) + "S");
    }

    private static BigDecimal times(Duration duration, DatatypeConstants.Field field, int factor) {
        Number amount = duration.getField(field);
        return amount == null
                ? BigDecimal.ZERO
                : new BigDecimal(amount.toString()).multiply(BigDecimal.valueOf(factor));
    }

    /** Returns whether the class is {@code JAXBElement}, or a subclass that adds no state, as the generated ones. */
    static boolean isElement(Class<?> type) {
        return IS_ELEMENT.get(type);
    }

    private static boolean hasOnlyFieldsOfElement(Class<?> type) {
        return DeclaredTypes.fieldsWithInherited(type)
                .filter(InstanceFields::includes)
                .map(field -> field.getDeclaringClass().getName())
                .distinct()
                .toList()
                .equals(List.of(ELEMENT));
    }

    /** Returns the declared type of an element's content. */
    static Type valueType(Type element) {
        Class<?> type = DeclaredTypes.raw(element);
        return isElement(type) ? Properties.of(type).type(VALUE, element) : Object.class;
    }

    static Element element(Object element) {
        Properties properties = Properties.of(element.getClass());
        return new Element(
                (QName) Objects.requireNonNull(properties.read(element, "name")),
                Objects.equals(properties.read(element, "nil"), true),
                properties.read(element, VALUE));
    }

    /**
     * What a {@code JAXBElement} has from its document. Its class, scope and declared type only describe the schema.
     *
     * @param name the name, which tells the alternatives of a choice apart
     * @param value the content; a nil element can have one, too, which holds its attributes
     */
    record Element(QName name, boolean isNil, @Nullable Object value) {
        Map<String, @Nullable Object> asMap() {
            Map<String, @Nullable Object> map = new HashMap<>();
            map.put("name", name);
            map.put("nil", isNil);
            map.put(VALUE, value);
            return map;
        }
    }
}
