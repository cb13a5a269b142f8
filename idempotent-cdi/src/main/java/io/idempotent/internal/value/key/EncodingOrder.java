// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;

import io.idempotent.internal.value.key.Form.Layout;

/**
 * Sorts the members of a large set or map by their encodings, without retaining their forms. It holds a short window of
 * each encoding. Members whose windows are equal are read again, and sorted by their next windows.
 */
record EncodingOrder(IntFunction<Form> members, Layout layout) {
    /** Up to this many members, it costs less to read two of them again for each comparison. */
    static final int FEW = 64;

    private static final int BYTES_OF_ALL_WINDOWS = 4 << 20;
    private static final int SHORTEST_WINDOW = 32;

    @SuppressWarnings("ArrayRecordComponent") // This record's equals and hashCode are never used.
    private record Window(int index, byte[] bytes) {}

    /** The places from {@code from} to before {@code to}, whose members have the same bytes before {@code offset}. */
    private record Tie(int from, int to, long offset) {}

    /** Returns the indexes of the members, in the order of {@link Form#compare}. */
    static int[] of(int count, IntFunction<Form> members, Layout layout) {
        int[] order = new int[count];
        Arrays.setAll(order, index -> index);
        List<Tie> ties = new ArrayList<>(List.of(new Tie(0, count, 0)));
        while (!ties.isEmpty()) {
            new EncodingOrder(members, layout).sort(ties.removeLast(), order, ties);
        }
        return order;
    }

    /** Sorts the members of a tie by one window, and adds the ties that remain. */
    private void sort(Tie tie, int[] order, List<Tie> remaining) {
        Window[] windows = new Window[tie.to() - tie.from()];
        int width = Math.max(SHORTEST_WINDOW, BYTES_OF_ALL_WINDOWS / windows.length);
        Arrays.setAll(windows, place -> read(order[tie.from() + place], tie.offset(), width));
        Arrays.sort(windows, Comparator.comparing(Window::bytes, Arrays::compareUnsigned));
        int first = 0;
        for (int end = 1; end <= windows.length; end++) {
            order[tie.from() + end - 1] = windows[end - 1].index();
            if (end == windows.length || !Arrays.equals(windows[first].bytes(), windows[end].bytes())) {
                // A shorter window is the end of its encoding, so such members are equal.
                if (end - first > 1 && windows[first].bytes().length == width) {
                    remaining.add(new Tie(tie.from() + first, tie.from() + end, tie.offset() + width));
                }
                first = end;
            }
        }
    }

    private Window read(int index, long offset, int width) {
        ByteArrayOutputStream window = new ByteArrayOutputStream();
        long[] toSkip = {offset};
        DigestEncoder out = DigestEncoder.streaming((bytes, length) -> {
            int skipped = (int) Math.min(toSkip[0], length);
            toSkip[0] -= skipped;
            window.write(bytes, skipped, Math.min(length - skipped, width - window.size()));
        });
        members.apply(index).writeTo(layout, out).flush();
        return new Window(index, window.toByteArray());
    }
}
