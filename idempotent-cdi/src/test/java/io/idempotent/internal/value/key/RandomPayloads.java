// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Builds the same payloads of every shape for the same seed. Their fingerprints are pinned, so never change it. */
final class RandomPayloads {
    private static final List<String> PIECES =
            List.of("a", "b", "\u00e4", "\u20ac", "\ud83d\ude00", "\ud83d", "\ude00", "\uffff", "");

    interface Event {}

    record Pair(Object right, Object left) {}

    record Mirrored(Object left, Object right) implements Event {}

    static final class Node {
        Object value;
        Object other;
        private transient String cache = "cached";

        public String getCache() {
            return cache;
        }
    }

    private final Random random;
    private final List<Object> earlier = new ArrayList<>();

    RandomPayloads(long seed) {
        this.random = new Random(seed);
    }

    /** Returns a value that may contain earlier ones again. */
    Object next(int depth) {
        Object value = depth == 0 ? single() : structure(() -> random.nextInt(5) == 0 ? null : next(depth - 1));
        earlier.add(value);
        return value;
    }

    /** Returns a list that is too long to be retained. */
    List<Object> longList(int size) {
        return Stream.generate(() -> new RandomPayloads(random.nextLong()).next(random.nextInt(3)))
                .limit(size)
                .toList();
    }

    /** Returns an object whose many children refer back to it, with values between them that do not. */
    Node graph(int children) {
        Node root = new Node();
        List<Object> all = new ArrayList<>();
        for (int index = 0; index < children; index++) {
            all.add(index % 100 == 0 ? new Pair(root, single()) : new Pair(single(), null));
        }
        root.value = all;
        return root;
    }

    private Object structure(Supplier<Object> member) {
        List<Object> members = Stream.generate(member).limit(random.nextInt(5)).toList();
        Map<Object, Object> map = new HashMap<>();
        return switch (random.nextInt(11)) {
            case 0 -> members;
            case 1 -> members.toArray();
            case 2 -> new HashSet<>(members);
            case 3 -> {
                members.forEach(each -> map.put(text(), each));
                yield map;
            }
            case 4 -> {
                members.forEach(each -> map.put(random.nextInt(20), each));
                yield map;
            }
            case 5 -> new Pair(member.get(), member.get());
            case 6 -> new Mirrored(member.get(), member.get());
            case 7 -> {
                Node node = new Node();
                node.value = member.get();
                node.other = random.nextInt(10) == 0 ? node : member.get();
                yield node;
            }
            case 8 -> Optional.ofNullable(member.get());
            case 9 -> new ArrayDeque<>(List.of(single(), new Mirrored(single(), null)));
            default -> earlier.isEmpty() ? single() : earlier.get(random.nextInt(earlier.size()));
        };
    }

    private Object single() {
        byte[] bytes = new byte[random.nextInt(20) == 0 ? 5000 : random.nextInt(3)];
        random.nextBytes(bytes);
        return switch (random.nextInt(12)) {
            case 0 -> random.nextInt(20);
            case 1 -> random.nextDouble();
            case 2 -> Double.longBitsToDouble(random.nextLong());
            case 3 -> Float.intBitsToFloat(random.nextInt());
            case 4 -> BigDecimal.valueOf(random.nextInt(1000), 2);
            case 5 -> bytes;
            case 6 -> ByteBuffer.wrap(bytes).position(bytes.length / 2);
            case 7 -> DayOfWeek.of(1 + random.nextInt(7));
            case 8 -> LocalDate.ofEpochDay(random.nextInt(20_000));
            case 9 -> text().repeat(random.nextInt(10) == 0 ? 3000 : 1);
            case 10 -> new double[] {random.nextGaussian(), random.nextInt(10_000) / 100.0};
            default -> text();
        };
    }

    private String text() {
        return PIECES.get(random.nextInt(PIECES.size())) + PIECES.get(random.nextInt(PIECES.size()));
    }
}
