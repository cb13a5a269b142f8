// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

import io.idempotent.KeyInvalidException;
import io.idempotent.KeyType;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.UnusableValueException;
import io.idempotent.internal.value.key.KeyTemplate.Argument;
import io.idempotent.internal.value.key.KeyTemplate.CallKey;
import io.idempotent.internal.value.key.KeyTemplate.Constant;
import io.idempotent.internal.value.key.KeyTemplate.Part;
import org.jspecify.annotations.Nullable;

/**
 * Reads the key and the payload from the arguments of one call. Any failure rejects the call with a message that names
 * the faulty part, but never its value.
 */
final class CallKeyReader {
    /**
     * Matches the names of key parts for which 0 is a normal value, such as the partition and offset of a Kafka record.
     * For other parts, a 0 may be a field that was never set, and can cause a warning.
     */
    private static final Pattern ZERO_BASED = Pattern.compile("(?i).*(?:partition|offset|index|shard)\\W*");

    private final String operation;
    private final List<CanonicalValue> parts = new ArrayList<>(4);
    private final List<Value> values = new ArrayList<>(4);
    private final StringBuilder text = new StringBuilder();
    private final List<CollisionRisk> risks = new ArrayList<>();
    private final List<Argument> missingParts = new ArrayList<>();
    private final List<String> variants = new ArrayList<>();
    private final KeyType type;
    private final ContentParts contents;
    private final BiConsumer<Message, String> warnings;

    CallKeyReader(String operation, KeyType type, ContentParts contents, BiConsumer<Message, String> warnings) {

        this.contents = contents;
        this.warnings = warnings;

        this.type = type;
        this.operation = operation;
    }

    /**
     * One value that was read from an argument for the key. If the key expression has the option {@code text(...)},
     * which converts a value to a string, this is the value before that conversion.
     */
    private record Value(Argument source, Type type, CanonicalValue form) {
        boolean isAbsent() {
            return form.equals(CanonicalValue.ABSENT);
        }
    }

    /** Evaluates one key template against the call's arguments, and appends its parts to the key. */
    void add(List<Part> template, @Nullable Object[] arguments) {
        text.append(text.isEmpty() ? "" : "|");
        for (Part part : template) {
            if (part instanceof Argument argument) {
                try {
                    addArgument(argument, arguments[argument.index()]);
                } catch (RuntimeException failure) {
                    throw warnAndCreateRejection(argument, failure);
                }
            } else {
                append(((Constant) part).value());
            }
        }
    }

    private void addArgument(Argument part, @Nullable Object argument) {
        Object value = part.path().read(argument);
        if (part.options().isContent()) {
            CanonicalValue hash = value == null
                            || CanonicalForms.bare(value) == null
                            || part.path().isUnset(argument)
                    ? CanonicalValue.ABSENT
                    : PayloadForms.ofContent(value, met -> contents.checkValue(part, met, warnings));
            values.add(new Value(part, part.type(), hash));
            append(hash);
            return;
        }
        if (part.path().isUnset(argument) && CanonicalValue.ofKey(value).isPresent()) {
            if (!part.options().isOptional()) {
                handleMissing(part, "is an unset protobuf field (if that is valid, declare it with optional)");
                return;
            }
            risks.add(new CollisionRisk.UnsetField(part.label()));
        }
        addValue(part, value);
        // Reject a generated id of 0. All entities that are not persisted yet have that id, and would share one key.
        CanonicalValue last = parts.get(parts.size() - 1);
        if (!last.isBinary() && last.text().equals("0") && part.path().endsGenerated(argument)) {
            throw new UnusableValueException("is 0, since the database has not generated it yet");
        }
    }

    private void addValue(Argument part, @Nullable Object value) {
        ValueObjects.Typed inner = ValueObjects.unwrap(value, part.type(), this::recordVariant);
        Object single = inner.value();
        int start = parts.size();
        if (single != null && ValueObjects.isComposite(single.getClass(), DeclaredTypes.raw(inner.type()))) {
            recordVariant(inner);
            Properties properties = Properties.of(single.getClass());
            for (String name : properties.components()) {
                text.append(parts.size() == start ? "" : "|");
                addValue(part.component(name, properties.type(name, inner.type())), properties.read(single, name));
            }
        } else if (single != null && XmlValues.isElement(single.getClass())) {
            addElement(part.component(XmlValues.VALUE, XmlValues.valueType(inner.type())), XmlValues.element(single));
        } else {
            Value read = new Value(part, inner.type(), readForm(part, single));
            values.add(read);
            append(part.options().isText() && !read.isAbsent() ? read.form().asText() : read.form());
        }
        recordType(part, CanonicalForms.bare(value), start);
    }

    /** Adds the name and the value of an XML element. A nil element identifies nothing, and counts as null. */
    private void addElement(Argument content, XmlValues.Element element) {
        if (element.isNil()) {
            addValue(content, null);
            return;
        }
        append(CanonicalForms.single(element.name()));
        text.append('|');
        addValue(content, element.value());
    }

    /**
     * Records the class name of a key value if the declared type also allows other classes. The name then becomes part
     * of the fingerprint. For example, the keys {@code Paid("7")} and {@code Refunded("7")} have the same digest,
     * because a digest omits class names. Only their fingerprints can tell them apart.
     */
    private void recordVariant(ValueObjects.Typed part) {
        Class<?> actual = Objects.requireNonNull(part.value()).getClass();
        if (ValueObjects.isVariant(actual, DeclaredTypes.raw(part.type()))) {
            variants.add(PayloadClasses.name(actual));
        }
    }

    /**
     * Adds a {@link CollisionRisk} for a value object, record or enum whose class differs from the declared type. The
     * digest omits the class, so equal values of two classes would be the same key.
     */
    private void recordType(Argument part, @Nullable Object value, int start) {
        if (value == null || value.getClass() == part.type() || JdkClasses.contains(value.getClass())) {
            return;
        }
        if (value instanceof Enum<?> constant) {
            risks.add(CollisionRisk.OmittedType.of(part.label(), constant, true));
        } else if (CanonicalForms.findForKey(value).isEmpty() && !XmlValues.isElement(value.getClass())) {
            int layout =
                    parts.stream().skip(start).map(CanonicalValue::tag).toList().hashCode();
            risks.add(new CollisionRisk.OmittedType(
                    part.label(), layout, value.getClass().getName(), true));
        }
    }

    private CanonicalValue readForm(Argument part, @Nullable Object single) {
        Optional<CanonicalValue> form = CanonicalValue.ofKey(single);
        if (single == null || form.isEmpty()) {
            if (!part.options().isOptional()) {
                handleMissing(part, "is null or blank");
            }
            return CanonicalValue.ABSENT;
        }
        CanonicalForms.requireIntegerPrecision(single);
        CanonicalValue value = form.get();
        if (part.options().isText() && value.isBinary()) {
            throw part.invalid(operation, CanonicalValue.NO_TEXT);
        }
        if (value.isBody()
                && !value.isBinary()
                && value.tag() != FileValues.PATH
                && !part.options().isAnyLength()) {
            throw part.invalid(
                    operation,
                    "has more than " + CanonicalValue.MAX_LENGTH
                            + " characters (for a whole body, declare it with anyLength)");
        }
        return value;
    }

    /**
     * Rejects the call because a part of its key is missing. If the whole key is optional, the part is only recorded as
     * missing, and the remaining parts are still read and validated.
     */
    private void handleMissing(Argument part, String why) {
        if (type != KeyType.OPTIONAL_PARAM) {
            throw KeyInvalidException.missing(operation, part.label(), why);
        }
        missingParts.add(part);
    }

    private void append(CanonicalValue part) {
        parts.add(part);
        text.append(part.shown());
    }

    /** Validates the key parts that were added, reads the payload, and returns the call's key with its fingerprints. */
    CallKey finish(List<Part> payload, @Nullable Object[] arguments) {
        checkValues();
        if (!missingParts.isEmpty()) {
            return CallKey.MISSING;
        }
        List<Form> compared = new ArrayList<>(payload.size());
        Map<String, Form> named = new HashMap<>();
        for (Part part : payload) {
            if (part instanceof Argument argument) {
                PayloadForms.Forms forms = readPayload(argument, arguments[argument.index()]);
                compared.add(forms.first());
                named.put(argument.name(), forms.byName());
            } else {
                compared.add(((Constant) part).value());
            }
        }
        if (!variants.isEmpty()) {
            Form classes = PayloadForms.of(variants, "", new ArrayList<>()).byName();
            compared.add(classes);
            named.put("", classes);
        }
        return new CallKey(
                parts,
                DigestEncoder.fingerprint(compared),
                DigestEncoder.fingerprintByName(named),
                CallKey.printable(text.toString()),
                risks);
    }

    private PayloadForms.Forms readPayload(Argument part, @Nullable Object argument) {
        try {
            Object value = part.path().read(argument);
            if (value != null && part.path().isUnset(argument)) {
                // The payload reads a protobuf field that is not set, so its getter has returned a default value. If
                // that value is a nested message, treat it as null. This cannot conflict with stored fingerprints,
                // because earlier releases did not accept a protobuf message as a payload.
                if (DataFormats.hasSchema(value.getClass())) {
                    return PayloadForms.of(null, part.label(), risks);
                }
                risks.add(new CollisionRisk.UnsetField(part.label()));
            }
            return PayloadForms.of(value, part.label(), risks);
        } catch (RuntimeException failure) {
            throw warnAndCreateRejection(part, failure);
        }
    }

    private void checkValues() {
        int absent = 0;
        int defaults = 0;
        for (Value value : values) {
            absent += value.isAbsent() ? 1 : 0;
            defaults += value.form().isDefault() ? 1 : 0;
            if (value.form().isPlaceholder()) {
                risks.add(new CollisionRisk.Placeholder(value.source().label()));
            }
        }
        if (absent > 0 && absent == values.size()) {
            handleMissing(values.get(absent - 1).source(), "is absent, and no other part of the key has a value");
        }
        if (defaults > 0 && absent + defaults == values.size()) {
            risks.add(new CollisionRisk.OnlyDefaults());
        } else if (defaults > 0) {
            recordZeros();
        }
    }

    /**
     * Adds a {@link CollisionRisk} for each number in the key that is 0 and may be a primitive field that was never
     * set. A number whose declared type is {@code Object} may or may not come from a primitive field. It counts only if
     * it is the key's last number, because an earlier one may be a partition number, for which 0 is normal.
     */
    private void recordZeros() {
        List<Value> numbers =
                values.stream().filter(value -> value.form().tag() == 'N').toList();
        for (int i = 0; i < numbers.size(); i++) {
            Value number = numbers.get(i);
            Class<?> type = DeclaredTypes.raw(number.type());
            boolean mayBeUnset = type.isPrimitive() || (type == Object.class && i == numbers.size() - 1);
            if (mayBeUnset
                    && number.form().isDefault()
                    && !ZERO_BASED.matcher(number.source().label()).matches()) {
                risks.add(new CollisionRisk.Zero(number.source().label()));
            }
        }
    }

    /** An HTTP client gets only a general text, and cannot correct a class anyway. So the log tells the developer. */
    private RuntimeException warnAndCreateRejection(Argument part, RuntimeException failure) {
        if (failure instanceof UnusableValueException.OfClass) {
            warnings.accept(
                    Message.UNHASHABLE_CLASS,
                    "calls are rejected, because " + part.label() + " " + failure.getMessage()
                            + ". An injected bean is a proxy, so copy its values into a record");
        }
        return part.rejection(operation, failure);
    }
}
