// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.idempotent.KeyInvalidException;
import io.idempotent.internal.value.key.KeyTemplate.CallKey;
import io.idempotent.testing.Allocations;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A payload streams into its fingerprints. The pinned values come from the encoder of 1.9.1, which held every byte. */
class StreamedPayloadsTest {
    private static final String TOO_LARGE = "has more than 256 MiB";

    record Box(Object content) {}

    record Fork(Object left, Object right) {}

    /** Counts how often its content is read. */
    record Counted(AtomicInteger reads, List<Integer> numbers) {
        @Override
        public AtomicInteger reads() {
            reads.incrementAndGet();
            return new AtomicInteger();
        }
    }

    private static CallKey read(Object payload) {
        return KeyTemplate.ofValues("op", new Object[] {"key"}, new Object[] {payload});
    }

    /** Returns one hash of both fingerprints of all payloads. */
    private static String fingerprints(Stream<?> payloads) {
        List<String> all = payloads.map(StreamedPayloadsTest::read)
                .map(key -> key.payload().value().hex()
                        + key.payloadByName().value().hex())
                .toList();
        return read(String.join("", all)).payload().value().hex();
    }

    @Test
    void payloadsOfEveryShape_haveTheirStoredFingerprints() {
        assertThat(fingerprints(IntStream.range(0, 3000).mapToObj(seed -> new RandomPayloads(seed).next(seed % 6))))
                .isEqualTo("b037d696366643516f5cce49fb795c2e");
    }

    @Test
    void contentKeysOfEveryShape_haveTheirStoredDigests() {
        Stream<String> keys = IntStream.range(0, 1000)
                .mapToObj(seed -> new Box(new RandomPayloads(seed).next(seed % 5)))
                .map(content -> PayloadForms.ofContent(content, any -> {}).text());

        assertThat(fingerprints(keys)).isEqualTo("590bef4ba37a8b665df996696ae97a01");
    }

    @Test
    void membersThatAreReadAgain_haveTheirStoredFingerprints() {
        RandomPayloads random = new RandomPayloads(1);
        List<Object> list = random.longList(12_000);
        Map<String, Object> map = new HashMap<>();
        list.forEach(value -> map.put("key " + map.size(), value));
        List<Object> changedAtTheEnd = new ArrayList<>(list);
        Collections.swap(changedAtTheEnd, list.size() - 1, list.size() - 2);

        assertThat(fingerprints(Stream.of(
                        List.of(list, new Box(list)), map, Set.of(list, changedAtTheEnd), random.graph(20_000))))
                .isEqualTo("1b0bf6c9ca05c6aedf360e9eac83b5a1");
    }

    @Test
    void largeBytesAndText_areNotCopied() {
        Box large = new Box(List.of(new byte[5_000_000], "\u00e4".repeat(1_000_000), "x".repeat(5_000_000)));

        assertThat(Allocations.of(() -> read(large))).isLessThan(100_000);
    }

    @Test
    void sharedObject_isReadOnce() {
        Counted shared =
                new Counted(new AtomicInteger(), IntStream.range(0, 500).boxed().toList());

        read(Stream.generate(() -> new Box(shared)).limit(500).toList());

        assertThat(shared.reads).hasValue(1);
    }

    @Test
    void sharedObjectsThatExceedTheLimit_areRejectedBeforeTheyAreExpanded() {
        Counted leaf = new Counted(new AtomicInteger(), List.of(1));
        Object tree = leaf;
        for (int level = 0; level < 28; level++) {
            tree = new Fork(tree, tree);
        }
        Object root = tree;

        assertThatThrownBy(() -> read(root))
                .isInstanceOf(KeyInvalidException.class)
                .hasMessageContaining(TOO_LARGE);
        assertThat(leaf.reads).hasValueLessThan(100);
    }

    @Test
    void listWhoseSizeExceedsTheLimit_isRejectedWithoutReadingIt() {
        assertThatThrownBy(() -> read(Collections.nCopies(Integer.MAX_VALUE, "a")))
                .hasMessageContaining(TOO_LARGE);
    }
}
