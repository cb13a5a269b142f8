// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * The form of an object, a collection or a map. It refers to the forms of its members instead of copying their bytes.
 * The members of a long collection or map are only measured, and are read again when they are sorted or written.
 */
@NotThreadSafe
final class Structure implements Form {
    static final char OBJECT = 'O';
    static final char SEQUENCE = 'S';
    static final char SET = 's';
    static final char MAP = 'K';
    static final char PAIRS = 'k';

    /** The size of the largest part of a payload, in bytes of its encoding. */
    static final int MAX_LENGTH = 256 << 20;

    private final char tag;
    private final List<String> names;
    private final @Nullable Form[] members;
    private final IntFunction<Form> readAgain;
    private int count;
    private int countByName;
    private int length = Integer.BYTES;
    private int lengthByName = Integer.BYTES;

    // The indexes of the members in the order of writing, for the layouts in which they have to be sorted.
    private int @Nullable [] positionalOrder;
    private int @Nullable [] byNameOrder;

    private @Nullable Map<Layout, byte[]> encodings;

    /**
     * Begins a structure, to which the given number of members must be added.
     *
     * @param names the names of an object's components or the keys of a map; empty for a collection
     * @param readAgain returns the member at an index, if it has only been measured
     */
    Structure(char tag, int size, List<String> names, IntFunction<Form> readAgain) {
        this.tag = tag;
        this.names = names;
        this.members = new Form[requireCount(size)];
        this.readAgain = readAgain;
    }

    /** Returns the structure of members that are known already. */
    static Structure of(char tag, List<String> names, List<? extends Form> members) {
        Structure structure = new Structure(tag, members.size(), names, members::get);
        members.forEach(structure::add);
        return structure;
    }

    /** Returns the number of a collection's elements, or rejects the collection if their headers alone are too long. */
    static int requireCount(int elements) {
        requireLength((long) HEADER * elements);
        return elements;
    }

    static int requireLength(long bytes) {
        if (bytes > MAX_LENGTH) {
            throw new UnusableValueException("has more than " + (MAX_LENGTH >> 20)
                    + " MiB, counting a shared object each time that it occurs: name the properties that identify it,"
                    + " or pass a hash of it");
        }
        return (int) bytes;
    }

    void add(Form member) {
        members[count] = member;
        measure(member);
    }

    /** Adds the next member without retaining it. */
    void measure(Form member) {
        long header = HEADER + (names.isEmpty() ? 0 : Integer.BYTES + Utf8.length(names.get(count)));
        length = requireLength(length + header + member.length(Layout.POSITIONAL));
        if (!isOmittedByName(member)) {
            lengthByName += (int) header + member.length(Layout.BY_NAME);
            countByName++;
        }
        count++;
    }

    private boolean isOmittedByName(Form member) {
        return tag == OBJECT && member.tag() == CanonicalValue.ABSENT.tag();
    }

    @Override
    public char tag() {
        return tag;
    }

    @Override
    public int length(Layout layout) {
        return layout == Layout.BY_NAME ? lengthByName : length;
    }

    private int count(Layout layout) {
        return layout == Layout.BY_NAME ? countByName : count;
    }

    /** Makes this structure keep its bytes when it is first written. Returns false if it does that already. */
    boolean retainEncoding() {
        if (encodings != null) {
            return false;
        }
        encodings = new EnumMap<>(Layout.class);
        return true;
    }

    @Override
    public void writeContent(Layout layout, DigestEncoder out) {
        if (encodings == null) {
            writeMembers(layout, out);
        } else {
            out.raw(encodings.computeIfAbsent(
                    layout,
                    _ -> writeMembers(layout, DigestEncoder.collecting()).toArray()));
        }
    }

    private DigestEncoder writeMembers(Layout layout, DigestEncoder out) {
        out.number(count(layout));
        for (int place = 0; place < count(layout); place++) {
            int index = indexAt(place, layout);
            if (!names.isEmpty()) {
                out.text(names.get(index));
            }
            member(index).writeTo(layout, out);
        }
        return out;
    }

    @Override
    public int compareContent(Form form, Layout layout) {
        Structure other = (Structure) form;
        int difference = Integer.compare(count(layout), other.count(layout));
        for (int place = 0; difference == 0 && place < count(layout); place++) {
            int index = indexAt(place, layout);
            int otherIndex = other.indexAt(place, layout);
            difference = names.isEmpty() ? 0 : Utf8.compareFrames(names.get(index), other.names.get(otherIndex));
            if (difference == 0) {
                difference = Form.compare(member(index), other.member(otherIndex), layout);
            }
        }
        return difference;
    }

    private Form member(int index) {
        Form retained = members[index];
        return retained == null ? readAgain.apply(index) : retained;
    }

    /** Returns the index of the member that is written at a place. */
    private int indexAt(int place, Layout layout) {
        boolean isUnordered = tag == SET || tag == PAIRS;
        if (layout == Layout.BY_NAME && (isUnordered || tag == OBJECT)) {
            byNameOrder = byNameOrder == null ? sort(layout) : byNameOrder;
            return byNameOrder[place];
        }
        if (isUnordered) {
            positionalOrder = positionalOrder == null ? sort(layout) : positionalOrder;
            return positionalOrder[place];
        }
        return place;
    }

    private int[] sort(Layout layout) {
        if (count > EncodingOrder.FEW && Arrays.asList(members).contains(null)) {
            return EncodingOrder.of(count, this::member, layout);
        }
        Comparator<Integer> comparator = tag == OBJECT
                ? (one, other) -> Utf8.compare(names.get(one), names.get(other))
                : (one, other) -> Form.compare(member(one), member(other), layout);
        List<Integer> written = new ArrayList<>(count);
        for (int index = 0; index < count; index++) {
            if (!isOmittedByName(member(index))) {
                written.add(index);
            }
        }
        written.sort(comparator);
        int[] indexes = new int[written.size()];
        Arrays.setAll(indexes, written::get);
        return indexes;
    }
}
