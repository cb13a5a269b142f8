// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.idempotent.jaxrs.fixtures.OneRuntime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@OneRuntime
class EntityGraphTest {
    private final AtomicInteger comparisons = new AtomicInteger();

    @Test
    void sets_needOneComparisonPerElement() {
        assertThat(EntityGraph.areEqual(lines(0), lines(0))).isTrue();
        assertThat(comparisons).hasValueBetween(3000, 6000);
        assertThat(EntityGraph.areEqual(lines(0), lines(1))).isFalse();
    }

    /** An array has no hash code of its own, and an entry of the JDK is compared by its {@code equals}. */
    private Set<Object> lines(int first) {
        return IntStream.range(first, first + 3000)
                .<Object>mapToObj(number -> new Object[] {Map.entry("number", new Counted(number, comparisons))})
                .collect(Collectors.toSet());
    }

    private record Counted(int number, AtomicInteger comparisons) {
        @Override
        public boolean equals(Object other) {
            comparisons.incrementAndGet();
            return other instanceof Counted counted && counted.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }
}
