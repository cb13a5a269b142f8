// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the parts of a key in the text that {@link CallKeyReader} has written for its record.
 *
 * <p>That text is ambiguous, because a value may contain what separates the parts: under
 * <code>#{order}-#{round}</code>, the text {@code SO-7-1} could have the order {@code SO}. So this class tries the ways
 * to split the text until one of them gives the record's digest. Immutable.
 */
public final class KeyLayout {
    /** The layout of a key without constant text, such as a builder's. */
    public static final KeyLayout PLAIN = new KeyLayout(List.of(new Values()));

    private static final String BAR = "|";

    /** Limits the work for a text that is full of separators. */
    private static final int MAX_STEPS = 10_000;

    /** The texts that the usual types of key parts can have, by the tag of their {@link CanonicalValue}. */
    private static final Map<Character, Pattern> TYPES = Map.of(
            '0', Pattern.compile(""),
            'T', Pattern.compile("(?s).+"),
            'E', Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*"),
            'N', Pattern.compile("-?[\\d.]+"),
            'B', Pattern.compile("true|false"),
            'U', Pattern.compile("[\\p{XDigit}-]{36}"),
            'y', Pattern.compile("\\d{4}-\\d\\d"),
            'D', Pattern.compile("\\d{4}-\\d\\d-\\d\\d"),
            'L', Pattern.compile("[\\d-]{10}T[\\d:.]+"),
            'I', Pattern.compile("[\\d-]{10}T[\\d:.]+Z"));

    private final List<Slot> slots;

    private sealed interface Slot {}

    /** Text that every key has. It stands for a constant part, or for no part if it is the bar between two templates. */
    private record Literal(String text, List<CanonicalValue> parts) implements Slot {}

    /** The value of an expression. A Java record gives several parts, with bars between them. */
    private record Values() implements Slot {}

    /** One way to read the beginning of a text, up to an offset at which the given slot follows. */
    private record Reading(int slot, int offset, List<CanonicalValue> parts) {
        Reading advance(int nextSlot, int nextOffset, List<CanonicalValue> more) {
            return new Reading(
                    nextSlot,
                    nextOffset,
                    Stream.concat(parts.stream(), more.stream()).toList());
        }
    }

    private KeyLayout(List<Slot> slots) {
        this.slots = slots;
    }

    static KeyLayout of(List<List<KeyTemplate.Part>> templates) {
        List<Slot> slots = new ArrayList<>();
        for (List<KeyTemplate.Part> template : templates) {
            if (!slots.isEmpty()) {
                slots.add(new Literal(BAR, List.of()));
            }
            template.stream().map(KeyLayout::toSlot).forEach(slots::add);
        }
        return slots.isEmpty() ? PLAIN : new KeyLayout(List.copyOf(slots));
    }

    private static Slot toSlot(KeyTemplate.Part part) {
        return part instanceof KeyTemplate.Constant constant
                ? new Literal(constant.value().shown(), List.of(constant.value()))
                : new Values();
    }

    /** Returns how a value appears in a key's text. A long value appears as its hash. */
    public static String toText(String value) {
        return KeyTemplate.CallKey.printable(CanonicalValue.text(value).shown());
    }

    /** Returns the texts that can stand directly before a value. */
    public Stream<String> textsBefore() {
        return findTextsBesideValues(-1);
    }

    /** Returns the texts that can stand directly after a value. */
    public Stream<String> textsAfter() {
        return findTextsBesideValues(1);
    }

    private Stream<String> findTextsBesideValues(int side) {
        Stream<String> literals = findSlotsBesideValues(side)
                .flatMap(slot -> slot instanceof Literal literal ? Stream.of(literal.text()) : Stream.empty());
        return Stream.concat(Stream.of(BAR), literals);
    }

    private Stream<Slot> findSlotsBesideValues(int side) {
        return IntStream.range(0, slots.size())
                .filter(index -> slots.get(index) instanceof Values)
                .map(index -> index + side)
                .filter(index -> index >= 0 && index < slots.size())
                .mapToObj(slots::get);
    }

    /** Returns whether some text stands between any two values. */
    public boolean separatesValues() {
        return findSlotsBesideValues(1).noneMatch(Values.class::isInstance);
    }

    /**
     * Returns whether the wanted text is a whole part of a key, or the whole key. If no way to split the key gives its
     * digest, whatever stands between two separators counts as a part. That happens if the digest includes a caller, if
     * the text has very many separators, or if a part is binary, hashed, cut off or of a type that is not in
     * {@link #TYPES}.
     *
     * @param mayBeCut whether the text may end in the middle of a part
     * @param hasDigest tests whether a list of parts gives the record's digest
     */
    public boolean hasPart(String text, boolean mayBeCut, String wanted, Predicate<List<CanonicalValue>> hasDigest) {
        return split(text, hasDigest)
                .map(parts -> text.equals(wanted)
                        || parts.stream().anyMatch(part -> part.text().equals(wanted)))
                .orElseGet(() -> isBetweenSeparators(BAR + text + (mayBeCut ? "" : BAR), wanted));
    }

    private boolean isBetweenSeparators(String text, String wanted) {
        return textsBefore().anyMatch(before -> textsAfter().anyMatch(after -> text.contains(before + wanted + after)));
    }

    private Optional<List<CanonicalValue>> split(String text, Predicate<List<CanonicalValue>> hasDigest) {
        Deque<Reading> open = new ArrayDeque<>(List.of(new Reading(0, 0, List.of())));
        for (int step = 0; step < MAX_STEPS && !open.isEmpty(); step++) {
            Reading reading = open.pop();
            if (reading.slot() < slots.size()) {
                readSlot(reading, text).forEach(open::push);
            } else if (reading.offset() == text.length() && hasDigest.test(reading.parts())) {
                return Optional.of(reading.parts());
            }
        }
        return Optional.empty();
    }

    /** Returns the ways in which a reading can go on. */
    private List<Reading> readSlot(Reading reading, String text) {
        int slot = reading.slot();
        int start = reading.offset();
        if (slots.get(slot) instanceof Literal literal) {
            return text.startsWith(literal.text(), start)
                    ? List.of(reading.advance(slot + 1, start + literal.text().length(), literal.parts()))
                    : List.of();
        }
        List<Reading> next = new ArrayList<>();
        for (int end = text.length(); end >= start; end--) {
            if (text.startsWith(BAR, end)) {
                next.addAll(readValue(reading, text.substring(start, end), slot, end + 1));
            }
            if (canBegin(slot + 1, text, end)) {
                next.addAll(readValue(reading, text.substring(start, end), slot + 1, end));
            }
        }
        return next;
    }

    private boolean canBegin(int slot, String text, int offset) {
        if (slot == slots.size()) {
            return offset == text.length();
        }
        return !(slots.get(slot) instanceof Literal literal) || text.startsWith(literal.text(), offset);
    }

    /** Continues a reading once for each type that the value can have. */
    private static List<Reading> readValue(Reading reading, String value, int nextSlot, int nextOffset) {
        return TYPES.entrySet().stream()
                .filter(type -> type.getValue().matcher(value).matches())
                .map(type -> reading.advance(nextSlot, nextOffset, List.of(new CanonicalValue(type.getKey(), value))))
                .toList();
    }
}
