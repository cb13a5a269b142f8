// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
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
import java.util.function.IntFunction;
import javax.xml.datatype.XMLGregorianCalendar;

import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.support.types.UnusableValueException;
import io.idempotent.internal.value.key.Form.Layout;
import org.jspecify.annotations.Nullable;

/**
 * Converts one call's payload into the {@link Form}s from which its fingerprints are hashed. It also
 * hashes a key part that is declared with {@code content(...)}. Stored records
 * depend on this encoding, which {@code docs/internals/digest.md} specifies.
 */
@NotThreadSafe
final class PayloadForms {
    /** Once a collection or map has this many values, its further members are not retained. */
    private static final int MAX_RETAINED_VALUES = 20_000;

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

    private final SharedForms shared = new SharedForms();

    private boolean dependsOnRules;
    private int backReferences;
    private int objects;

    /** Whether the whole value has been read, so that only the members that were not retained are read again. */
    private boolean isMeasured;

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
     * ({@link Layout#BY_NAME}) is hashed from {@code byName}.
     *
     * @param first the encoding of release 1.0, so that the fingerprints that release 1.0 has stored still match; the
     *     current encoding if that release rejected the value
     */
    record Forms(Form first, Form byName) {}

    /**
     * Encodes a payload value twice: for the call's ordinary fingerprint, and for its second one, which ignores the
     * order of fields ({@link Layout#BY_NAME}). If the encoding omits a detail that could tell two payloads apart,
     * such as a class name, a {@link CollisionRisk} is added to {@code risks}.
     */
    static Forms of(@Nullable Object value, String part, List<CollisionRisk> risks) {
        PayloadPosition root = new PayloadPosition(part);
        PayloadForms current = new PayloadForms(Rules.CURRENT);
        Form form = current.encodePart(value, root);
        risks.addAll(current.risks);
        if (!current.dependsOnRules || current.backReferences > 0) {
            return new Forms(form, form);
        }
        try {
            return new Forms(new PayloadForms(Rules.RELEASE_1_0).encodePart(value, root), form);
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
        Form form = forms.encodePart(value, new PayloadPosition("").namingRecords());
        forms.contentClasses.forEach(classes);
        return CanonicalValue.text("sha256:"
                + HexFormat.of()
                        .formatHex(
                                DigestEncoder.hashing().payload(List.of(form)).sha256()));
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

    private Form encodePart(@Nullable Object value, PayloadPosition root) {
        Form form = encodeValue(value, root);
        isMeasured = true;
        return form;
    }

    private Form encodeValue(@Nullable Object value, PayloadPosition position) {
        shared.countValue();
        if (value == null) {
            return CanonicalValue.ABSENT;
        }
        if (rules != Rules.CONTENT && CanonicalForms.isCommon(value)) {
            return CanonicalForms.find(value).orElseThrow();
        }
        Form form = shared.find(value, position);
        if (form == null) {
            int earlierReferences = backReferences;
            form = encodeUnknown(value, position);
            if (backReferences == earlierReferences) {
                shared.remember(value, form, position);
            }
        }
        return form;
    }

    private Form encodeUnknown(Object value, PayloadPosition position) {
        Object bare = unwrap(value);
        if (bare == null) {
            // In a partial update, a null field can mean "unchanged", and an empty Optional or a JSON null "delete".
            return rules == Rules.CONTENT ? new CanonicalValue('0', "empty") : CanonicalValue.ABSENT;
        }
        if (rules == Rules.CONTENT) {
            contentClasses.add(bare.getClass());
            return encodeContent(bare, position);
        }
        if (bare instanceof Enum<?> constant) {
            risks.add(CollisionRisk.OmittedType.of(position.name(), constant, false));
        }
        return encodeSingle(bare).orElseGet(() -> encodeStructure(bare, position));
    }

    private Form encodeContent(Object value, PayloadPosition position) {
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
            Form elements = encodeStructure(value, position);
            if (fields.isEmpty() && PayloadClasses.addedToCollection(type).isEmpty()) {
                return elements;
            }
            fields.put(
                    "[]",
                    elements.writeTo(Layout.POSITIONAL, DigestEncoder.collecting())
                            .toArray());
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
    private Optional<Form> encodeSingle(Object value) {
        // Binary content is hashed before the call goes on, so it needs no copy.
        if (value instanceof byte[] bytes) {
            return Optional.of(new CanonicalValue('X', bytes));
        }
        if (value instanceof ByteBuffer bytes) {
            return Optional.of(new CanonicalValue('X', bytes));
        }
        Optional<CanonicalValue> single = rules == Rules.RELEASE_1_0
                ? CanonicalForms.find(value)
                : CanonicalForms.nonFinite(value)
                        .or(() -> CanonicalForms.find(value))
                        .or(() -> FileValues.ofPayload(value))
                        .or(() -> XmlValues.single(value));
        return single.map(Form.class::cast);
    }

    private Form encodeStructure(Object value, PayloadPosition position) {
        Class<?> type = value.getClass();
        if (value instanceof Record) {
            return record(value, position);
        }
        PayloadClasses.fieldBesideElements(type)
                .map(CollisionRisk.OmittedField::new)
                .ifPresent(risks::add);
        if (value instanceof List<?> list) {
            return encodeSequence(toArray(list), position.inside(""));
        }
        if (value instanceof Map<?, ?> map) {
            return encodeMap(map, position);
        }
        if (type.isArray()) {
            return encodeSequence(value, position.inside(""));
        }
        PayloadPosition naming = position.namingRecords();
        if (value instanceof Set<?> set) {
            @Nullable Object[] elements = toArray(set);
            return encodeMembers(
                    Structure.SET,
                    elements.length,
                    List.of(),
                    index -> encodeValue(elements[index], naming.inside("")));
        }
        if (value instanceof Collection<?> others) {
            return encodeSequence(toArray(others), naming.inside(""));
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

    private Form record(Object value, PayloadPosition position) {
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
    @SuppressWarnings("ReferenceEquality") // A cycle leads back to the same instance.
    private Form encodeObject(Object value, Map<String, @Nullable Object> components, PayloadPosition position) {
        if (backReferences > 0 && !isMeasured && ++objects > MAX_OBJECTS_IN_GRAPH) {
            throw new UnusableValueException("has too many cyclic relations: name the properties that identify it");
        }
        for (int up = 1; rules != Rules.RELEASE_1_0 && up <= enclosing.size(); up++) {
            if (enclosing.get(enclosing.size() - up) == value) {
                backReferences++;
                return new CanonicalValue('^', Integer.toString(up));
            }
        }
        enclosing.add(value);
        Form form = encodeComponents(value.getClass(), components, position);
        enclosing.remove(enclosing.size() - 1);
        return form;
    }

    private Form encodeComponents(Class<?> type, Map<String, @Nullable Object> components, PayloadPosition position) {
        List<Form> forms = new ArrayList<>(components.size());
        // The variable "layout" is a hash of the names and kinds of the object's fields. Two classes with the same
        // layout can produce the same fingerprint, which CollisionWarnings reports. Like the second fingerprint, it
        // omits null fields and ignores the order of the others.
        long layout = Objects.hashCode(components.get(TYPE));
        for (Map.Entry<String, @Nullable Object> component : components.entrySet()) {
            String name = component.getKey();
            Form form = encodeField(type, name, component.getValue(), position);
            forms.add(form);
            layout += form.equals(CanonicalValue.ABSENT) ? 0 : (long) name.hashCode() * form.tag();
        }
        if (!DataFormats.hasSchema(type)) {
            risks.add(new CollisionRisk.OmittedType(position.name(), layout, type.getName(), false));
        }
        return Structure.of(Structure.OBJECT, List.copyOf(components.keySet()), forms);
    }

    private Form encodeField(Class<?> owner, String name, @Nullable Object value, PayloadPosition position) {
        try {
            return encodeValue(value, position.inside(name));
        } catch (UnusableValueException.OfClass unusable) {
            throw SupportedTypes.hidesFields(owner)
                    ? new UnusableValueException.OfClass(CanonicalForms.rejectionMessage(owner))
                    : unusable.inField(name);
        }
    }

    private static @Nullable Object[] toArray(Collection<?> elements) {
        Structure.requireCount(elements.size());
        return elements.toArray();
    }

    private Form encodeSequence(Object array, PayloadPosition position) {
        IntFunction<Form> element = array instanceof Object[] references
                ? index -> encodeValue(references[index], position)
                : index -> encodeValue(Array.get(array, index), position);
        return encodeMembers(Structure.SEQUENCE, Array.getLength(array), List.of(), element);
    }

    private Form encodeMap(Map<?, ?> map, PayloadPosition position) {
        if (rules == Rules.CONTENT || !map.keySet().stream().allMatch(CharSequence.class::isInstance)) {
            return encodePairs(map, position.namingRecords());
        }
        TreeMap<String, @Nullable Object> sorted = new TreeMap<>();
        map.forEach((key, value) -> sorted.put(key.toString(), value));
        List<String> keys = List.copyOf(sorted.keySet());
        @Nullable Object[] values = sorted.values().toArray();
        return encodeMembers(Structure.MAP, keys.size(), keys, index -> {
            String hashOfKey = Integer.toString(keys.get(index).hashCode());
            return encodeValue(values[index], position.inside(hashOfKey));
        });
    }

    /** A member that refers to an enclosing object is always retained, because it cannot be read again by itself. */
    private Form encodeMembers(char tag, int size, List<String> names, IntFunction<Form> encodeMember) {
        Structure structure = new Structure(tag, size, names, encodeMember);
        long retainsUntil = shared.valuesRead() + MAX_RETAINED_VALUES;
        for (int index = 0; index < size; index++) {
            int earlierReferences = backReferences;
            Form member = encodeMember.apply(index);
            if (shared.valuesRead() <= retainsUntil || backReferences > earlierReferences) {
                structure.add(member);
            } else {
                structure.measure(member);
            }
        }
        return structure;
    }

    /** Encodes each entry of a map as a list of two elements, the key and the value. */
    private Form encodePairs(Map<?, ?> map, PayloadPosition position) {
        List<@Nullable Object> keys = new ArrayList<>(Structure.requireCount(map.size()));
        List<@Nullable Object> values = new ArrayList<>(map.size());
        map.forEach((key, value) -> {
            keys.add(key);
            values.add(value);
        });
        return encodeMembers(Structure.PAIRS, keys.size(), List.of(), index -> {
            Form key = encodeValue(keys.get(index), position.inside("key"));
            Form value = encodeValue(values.get(index), position.inside("value"));
            return Structure.of(Structure.SEQUENCE, List.of(), List.of(key, value));
        });
    }
}
