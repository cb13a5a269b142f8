// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Array;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.xml.datatype.XMLGregorianCalendar;

import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * Converts one call's payload into the {@link CanonicalValue}s from which its fingerprints are hashed. It also
 * hashes a key part that is declared with {@code content(...)}. Stored records
 * depend on this encoding, which {@code docs/internals/digest.md} specifies.
 */
@NotThreadSafe
final class PayloadForms {
    private static final int MAX_DEPTH = 32;

    /**
     * The maximum number of objects that are visited in a payload with cycles. Every path through the graph is encoded,
     * so the work is exponential if many objects refer to each other.
     */
    private static final int MAX_OBJECTS_IN_GRAPH = 100_000;

    /**
     * The name of the extra field under which an object's class name is encoded. The name is empty, so that it cannot
     * clash with a real field.
     */
    private static final String TYPE = "";

    private final Rules rules;
    private final Set<Class<?>> contentClasses = new LinkedHashSet<>();

    /** The risks that were found. A set, because each element of a long list has the same ones. */
    private final Set<CollisionRisk> risks = new LinkedHashSet<>();

    /** The objects that contain the value being encoded, with the outermost first. They are used to detect cycles. */
    private final List<Object> enclosing = new ArrayList<>();

    private boolean dependsOnRules;
    private boolean isGraph;
    private int objects;

    private PayloadForms(Rules rules) {
        this.rules = rules;
    }

    private enum Rules {
        /**
         * Encodes a payload as release 1.0 did. That release included transient fields that have an accessor, and
         * encoded monetary amounts and most JSON trees by their internal fields.
         */
        RELEASE_1_0,
        CURRENT,
        /** Encodes a key part. It adds what a payload omits, such as class names, transient fields and time zones. */
        CONTENT
    }

    /**
     * The two encodings of one payload value. A call has two fingerprints, and matches a stored record if either of
     * them matches. The ordinary fingerprint is hashed from {@code first}. The one that ignores the order of fields
     * ({@link FingerprintByName}) is hashed from {@code byName}.
     *
     * @param first the encoding of release 1.0, so that the fingerprints that release 1.0 has stored still match; the
     *     current encoding if that release rejected the value
     */
    record Forms(CanonicalValue first, CanonicalValue byName) {}

    /**
     * The position of a value inside a payload.
     *
     * @param name the property path from the payload part to the value; a map key appears as its hash
     * @param namesRecords whether a Java record's encoding includes its class name, in places whose declared type also
     *     allows other classes. This is true only inside structures that earlier releases rejected, such as sets.
     *     Anywhere else, adding the name would change fingerprints that are already stored
     */
    private record Position(String name, int depth, boolean namesRecords) {
        Position inside(String inner) {
            if (depth + 1 == MAX_DEPTH) {
                throw new UnusableValueException("is cyclic, or nested more than " + MAX_DEPTH
                        + " levels deep: name the properties that identify it");
            }
            return new Position(name + '.' + inner, depth + 1, namesRecords);
        }

        Position inside() {
            return inside("");
        }

        Position namingRecords() {
            return new Position(name, depth, true);
        }
    }

    /**
     * Encodes a payload value twice: for the call's ordinary fingerprint, and for its second one, which ignores the
     * order of fields ({@link FingerprintByName}). If the encoding omits a detail that could tell two payloads apart,
     * such as a class name, a {@link CollisionRisk} is added to {@code risks}.
     */
    static Forms of(@Nullable Object value, String part, List<CollisionRisk> risks) {
        Position root = new Position(part, 0, false);
        PayloadForms current = new PayloadForms(Rules.CURRENT);
        CanonicalValue form = current.encodeValue(value, root);
        risks.addAll(current.risks);
        if (!current.dependsOnRules || current.isGraph) {
            return new Forms(form, form);
        }
        try {
            return new Forms(new PayloadForms(Rules.RELEASE_1_0).encodeValue(value, root), form);
        } catch (RuntimeException neverStored) {
            return new Forms(form, form);
        }
    }

    /**
     * Returns the key part for a value that is declared with {@code content(...)}. The part is a string, so that an
     * operator can search for the key text that a record shows.
     */
    static CanonicalValue ofContent(Object value, Consumer<Class<?>> classes) {
        PayloadForms forms = new PayloadForms(Rules.CONTENT);
        CanonicalValue form = forms.encodeValue(value, new Position("", 0, true));
        forms.contentClasses.forEach(classes);
        return CanonicalValue.text("sha256:"
                + HexFormat.of().formatHex(DigestEncoder.encoded(List.of(form)).sha256()));
    }

    private @Nullable Object unwrap(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return unwrap(optional.orElse(null));
        }
        if (value != null && rules != Rules.RELEASE_1_0 && XmlValues.isElement(value.getClass())) {
            return XmlValues.element(value).asMap();
        }
        if (value != null
                && (CanonicalForms.isJsonNodeUnknownToFirstRelease(value.getClass())
                        || DataFormats.isMoney(value.getClass()))) {
            dependsOnRules = true;
            if (rules == Rules.RELEASE_1_0) {
                return value;
            }
            return DataFormats.isMoney(value.getClass()) ? DataFormats.ofMoney(value) : CanonicalForms.bare(value);
        }
        return CanonicalForms.bare(value);
    }

    private CanonicalValue encodeValue(@Nullable Object value, Position position) {
        Object bare = unwrap(value);
        if (bare == null) {
            // In a partial update, a null field can mean "unchanged", and an empty Optional or a JSON null "delete".
            return rules == Rules.CONTENT && value != null ? new CanonicalValue('0', "empty") : CanonicalValue.ABSENT;
        }
        if (rules == Rules.CONTENT) {
            contentClasses.add(bare.getClass());
            return encodeContent(bare, position);
        }
        if (bare instanceof Enum<?> constant) {
            risks.add(CollisionRisk.OmittedType.of(position.name(), constant));
        }
        return encodeSingle(bare).orElseGet(() -> encodeStructure(bare, position));
    }

    private CanonicalValue encodeContent(Object value, Position position) {
        Class<?> type = value.getClass();
        if (value instanceof Enum<?> constant) {
            return new CanonicalValue('E', constant.getDeclaringClass().getName() + '.' + constant.name());
        }
        if (value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
            return new CanonicalValue('I', value.toString());
        }
        if (value instanceof XMLGregorianCalendar date) {
            return XmlValues.withOffset(date);
        }
        if (hasNoFieldsOfItsOwn(type)) {
            return encodeSingle(value).orElseGet(() -> encodeStructure(value, position));
        }
        boolean hasSchema = DataFormats.hasSchema(type);
        Map<String, @Nullable Object> fields =
                new TreeMap<>(hasSchema ? DataFormats.fields(value) : ContentFields.values(value));
        fields.put("?", DataFormats.unknownFields(value));
        // Without the null fields, the nodes of a rolling upgrade agree on the key if the class has got a new field.
        fields.values().removeIf(Objects::isNull);
        if (ContentFields.hasElements(type)) {
            CanonicalValue elements = encodeStructure(value, position);
            if (fields.isEmpty() && PayloadClasses.addedToCollection(type).isEmpty()) {
                return elements;
            }
            fields.put("[]", elements.writeTo(new DigestEncoder()).toArray());
        }
        fields.put(TYPE, hasSchema ? DataFormats.schemaName(value) : type.getName());
        return encodeObject(value, fields, position);
    }

    private static boolean hasNoFieldsOfItsOwn(Class<?> type) {
        return JdkClasses.contains(type)
                || type.isArray()
                || XmlValues.isSingle(type)
                || DataFormats.isSingle(type)
                || DataFormats.isAvroString(type);
    }

    /**
     * Returns the form of a single value, or empty for a structure. The rules of release 1.0 must go on rejecting the
     * values that have got a form later. If such a value is in a transient field, the stored fingerprint is the one that
     * omits the field.
     */
    private Optional<CanonicalValue> encodeSingle(Object value) {
        return rules == Rules.RELEASE_1_0
                ? CanonicalForms.find(value)
                : CanonicalForms.nonFinite(value)
                        .or(() -> CanonicalForms.find(value))
                        .or(() -> FileValues.ofPayload(value))
                        .or(() -> XmlValues.single(value));
    }

    private CanonicalValue encodeStructure(Object value, Position position) {
        Class<?> type = value.getClass();
        if (value instanceof Record) {
            return record(value, position);
        }
        PayloadClasses.fieldBesideElements(type)
                .map(CollisionRisk.OmittedField::new)
                .ifPresent(risks::add);
        if (value instanceof List<?> list) {
            return encodeSequence(list.toArray(), position.inside());
        }
        if (value instanceof Map<?, ?> map) {
            return encodeMap(map, position);
        }
        if (type.isArray()) {
            return encodeSequence(value, position.inside());
        }
        Position naming = position.namingRecords();
        if (value instanceof Set<?> set) {
            return encodeUnordered('s', set.stream().map(element -> encodeValue(element, naming.inside())));
        }
        if (value instanceof Collection<?> others) {
            return encodeSequence(others.toArray(), naming.inside());
        }
        boolean hasSchema = DataFormats.hasSchema(type);
        Set<String> transients = hasSchema ? Set.of() : PayloadClasses.transients(type);
        dependsOnRules |= !transients.isEmpty();
        Set<String> omitted = rules == Rules.CURRENT ? transients : Set.of();
        Map<String, @Nullable Object> fields =
                new TreeMap<>(hasSchema ? DataFormats.fields(value) : PayloadClasses.values(value, omitted));
        fields.put(TYPE, hasSchema ? DataFormats.schemaName(value) : PayloadClasses.name(type));
        return encodeObject(value, fields, naming);
    }

    private CanonicalValue record(Object value, Position position) {
        Class<?> type = value.getClass();
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        if (position.namesRecords() && ValueObjects.isVariant(type, Object.class)) {
            components.put(TYPE, PayloadClasses.name(type));
        }
        Properties properties = Properties.of(type);
        properties.components().forEach(name -> components.put(name, properties.read(value, name)));
        return encodeObject(value, components, position);
    }

    /**
     * Returns the canonical form of an object. A reference back to an enclosing object, as in a bidirectional relation,
     * is encoded as the number of levels up to that object.
     */
    private CanonicalValue encodeObject(Object value, Map<String, @Nullable Object> components, Position position) {
        if (isGraph && ++objects > MAX_OBJECTS_IN_GRAPH) {
            throw new UnusableValueException("has too many cyclic relations: name the properties that identify it");
        }
        for (int up = 1; rules != Rules.RELEASE_1_0 && up <= enclosing.size(); up++) {
            if (enclosing.get(enclosing.size() - up) == value) {
                isGraph = true;
                return new CanonicalValue('^', Integer.toString(up));
            }
        }
        enclosing.add(value);
        CanonicalValue form = encodeComponents(value.getClass(), components, position);
        enclosing.remove(enclosing.size() - 1);
        return form;
    }

    private CanonicalValue encodeComponents(
            Class<?> type, Map<String, @Nullable Object> components, Position position) {
        DigestEncoder encoder = new DigestEncoder().number(components.size());
        // The variable "layout" is a hash of the names and kinds of the object's fields. Two classes with the same
        // layout can produce the same fingerprint, which CollisionWarnings reports. Like FingerprintByName, the hash
        // omits null fields and ignores the order of the others.
        long layout = Objects.hashCode(components.get(TYPE));
        for (Map.Entry<String, @Nullable Object> component : components.entrySet()) {
            String name = component.getKey();
            CanonicalValue form = encodeField(type, name, component.getValue(), position);
            form.writeTo(encoder.text(name));
            layout += form.equals(CanonicalValue.ABSENT) ? 0 : (long) name.hashCode() * form.tag();
        }
        if (!DataFormats.hasSchema(type)) {
            risks.add(new CollisionRisk.OmittedType(position.name(), layout, type.getName()));
        }
        return new CanonicalValue('O', encoder.toArray());
    }

    private CanonicalValue encodeField(Class<?> owner, String name, @Nullable Object value, Position position) {
        try {
            return encodeValue(value, position.inside(name));
        } catch (UnusableValueException.OfClass unusable) {
            throw SupportedTypes.hidesFields(owner)
                    ? new UnusableValueException.OfClass(CanonicalForms.rejectionMessage(owner))
                    : unusable.inField(name);
        }
    }

    private CanonicalValue encodeSequence(Object array, Position position) {
        int length = Array.getLength(array);
        DigestEncoder encoder = new DigestEncoder().number(length);
        for (int i = 0; i < length; i++) {
            encodeValue(Array.get(array, i), position).writeTo(encoder);
        }
        return new CanonicalValue('S', encoder.toArray());
    }

    private CanonicalValue encodeMap(Map<?, ?> map, Position position) {
        if (rules == Rules.CONTENT || !map.keySet().stream().allMatch(CharSequence.class::isInstance)) {
            return encodeUnordered(
                    'k', map.entrySet().stream().map(entry -> encodePair(entry, position.namingRecords())));
        }
        TreeMap<String, CanonicalValue> sorted = new TreeMap<>();
        map.forEach((key, value) -> sorted.put(
                key.toString(),
                encodeValue(
                        value, position.inside(Integer.toString(key.toString().hashCode())))));
        DigestEncoder encoder = new DigestEncoder().number(sorted.size());
        sorted.forEach((key, value) -> value.writeTo(encoder.text(key)));
        return new CanonicalValue('K', encoder.toArray());
    }

    /** Encodes a map entry as a list of two elements, the key and the value. */
    private CanonicalValue encodePair(Map.Entry<?, ?> entry, Position position) {
        DigestEncoder encoder = new DigestEncoder().number(2);
        encodeValue(entry.getKey(), position.inside("key")).writeTo(encoder);
        encodeValue(entry.getValue(), position.inside("value")).writeTo(encoder);
        return new CanonicalValue('S', encoder.toArray());
    }

    private static CanonicalValue encodeUnordered(char tag, Stream<CanonicalValue> elements) {
        return new CanonicalValue(
                tag,
                sorted(elements.map(
                                element -> element.writeTo(new DigestEncoder()).toArray())
                        .toList()));
    }

    /**
     * Encodes an unordered collection as its size, followed by its encoded elements sorted by their bytes. The sorting
     * makes the result independent of the iteration order.
     */
    static byte[] sorted(List<byte[]> elements) {
        DigestEncoder encoder = new DigestEncoder().number(elements.size());
        elements.stream().sorted(Arrays::compareUnsigned).forEachOrdered(encoder::raw);
        return encoder.toArray();
    }
}
