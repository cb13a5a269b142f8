// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.idempotent.internal.value.key.Form.Layout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A set or map whose members are not retained has the encoding that it would have if they were. */
class LargeUnorderedTest {
    private static final int COUNT = 12_000;

    /** The long text comes first in both layouts, so that many members begin with the same bytes. */
    public record Line(String article, String note, long number) {
        Line(long number) {
            this("x".repeat(900) + (number % 3 == 0 ? '\u00e9' : 'e'), number % 2 == 0 ? null : "odd", number);
        }
    }

    private static Form formOf(Object value) {
        return PayloadForms.of(value, "part", new ArrayList<>()).first();
    }

    private static void assertEncodedAs(Object large, char tag, List<Form> retained, Layout layout) {
        byte[] actual = formOf(large).writeTo(layout, DigestEncoder.hashing()).sha256();
        byte[] expected = Structure.of(tag, List.of(), retained)
                .writeTo(layout, DigestEncoder.hashing())
                .sha256();

        assertThat(actual).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource
    void set_isSortedByTheEncodingsOfItsElements(Layout layout) {
        Set<Line> lines = LongStream.range(0, COUNT).mapToObj(Line::new).collect(Collectors.toSet());

        assertEncodedAs(
                lines,
                Structure.SET,
                lines.stream().map(LargeUnorderedTest::formOf).toList(),
                layout);
    }

    @ParameterizedTest
    @EnumSource
    void map_isSortedByTheEncodingsOfItsEntries(Layout layout) {
        Map<Long, Line> lines =
                LongStream.range(-COUNT / 2, COUNT / 2).boxed().collect(Collectors.toMap(number -> number, Line::new));
        List<Form> pairs = lines.entrySet().stream()
                .map(entry -> formOf(Arrays.asList(entry.getKey(), entry.getValue())))
                .toList();

        assertEncodedAs(lines, Structure.PAIRS, pairs, layout);
    }
}
