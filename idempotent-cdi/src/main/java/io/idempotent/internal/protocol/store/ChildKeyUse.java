// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;

/**
 * Records which child keys the failed attempts of a call may have sent to another system, and with which payload. A
 * child key is an idempotency key that an attempt derives for its own outgoing calls.
 *
 * <p>This value is stored in the outcome field of an unfinished or released record. Its first byte is 0, unlike that of
 * an outcome. There are two formats:
 *
 * <ul>
 *   <li>A single entry for all child keys has the format of release 1.1: the byte 0, one byte for {@code isCertain}
 *       (1 or 0), the fingerprint, and the second fingerprint if there is one.
 *   <li>Anything else is the bytes 0 and 2, and 41 bytes for each entry: the flags (1 for {@code isCertain}, 2 if it has
 *       a child key, 4 if it has a second fingerprint), the child key and both fingerprints. An absent value is zeros.
 *       The length is never one of the first format, so release 1.1 ignores this format.
 * </ul>
 *
 * @param entries the uses in the order in which they happened; not empty
 */
public record ChildKeyUse(List<Entry> entries) {
    private static final int SHORT = 2 + Fingerprint.LENGTH;
    private static final int LONG = SHORT + Fingerprint.LENGTH;
    private static final byte LIST = 2;
    private static final int ENTRY = 1 + Long.BYTES + 2 * Fingerprint.LENGTH;
    private static final int CERTAIN = 1;
    private static final int HAS_KEY = 2;
    private static final int HAS_SECOND = 4;

    /** Limits the size of a record. An entry for all child keys takes the place of further entries. */
    private static final int MOST_KEYS = 1000;

    /**
     * One child key, and the fingerprints of the payload with which it was used.
     *
     * @param key the first 64 bits of the child key; empty if the entry stands for all child keys of the call
     * @param isCertain false if the attempt's lease expired, so that it never reported whether it had used a child key
     */
    public record Entry(
            OptionalLong key, boolean isCertain, Fingerprint fingerprint, Optional<Fingerprint> secondFingerprint) {

        private boolean covers(OptionalLong other) {
            return key.isEmpty() || key.equals(other);
        }
    }

    /**
     * Appends entries to an earlier note, and returns empty if there are no entries at all. An entry is left out if an
     * earlier one covers its child key, because the other system remembers the first payload that it got with a key.
     */
    public static Optional<ChildKeyUse> appended(Optional<ChildKeyUse> earlier, Stream<Entry> later) {
        List<Entry> all = new ArrayList<>(earlier.map(ChildKeyUse::entries).orElse(List.of()));
        later.forEachOrdered(entry -> {
            if (all.stream().noneMatch(known -> known.covers(entry.key()))) {
                OptionalLong key = all.size() < MOST_KEYS ? entry.key() : OptionalLong.empty();
                all.add(new Entry(key, entry.isCertain(), entry.fingerprint(), entry.secondFingerprint()));
            }
        });
        return all.isEmpty() ? Optional.empty() : Optional.of(new ChildKeyUse(List.copyOf(all)));
    }

    /** Returns the first use of a child key, or empty if no earlier attempt can have sent that key. */
    public Optional<Entry> of(long key) {
        return entries.stream()
                .filter(entry -> entry.covers(OptionalLong.of(key)))
                .findFirst();
    }

    /** Returns the entry that is the first use of every child key, if there is such an entry. */
    public Optional<Entry> ofAllKeys() {
        return Optional.of(entries.get(0)).filter(first -> first.key().isEmpty());
    }

    public Bytes toBytes() {
        return Bytes.of(ofAllKeys()
                .map(ChildKeyUse::writeSingle)
                .orElseGet(this::writeList)
                .array());
    }

    private static ByteBuffer writeSingle(Entry entry) {
        ByteBuffer content = ByteBuffer.allocate(entry.secondFingerprint().isPresent() ? LONG : SHORT)
                .put((byte) 0)
                .put((byte) (entry.isCertain() ? CERTAIN : 0))
                .put(entry.fingerprint().value().toArray());
        entry.secondFingerprint().ifPresent(second -> content.put(second.value().toArray()));
        return content;
    }

    private ByteBuffer writeList() {
        ByteBuffer content =
                ByteBuffer.allocate(2 + entries.size() * ENTRY).put((byte) 0).put(LIST);
        for (Entry entry : entries) {
            int flags = (entry.isCertain() ? CERTAIN : 0)
                    | (entry.key().isPresent() ? HAS_KEY : 0)
                    | (entry.secondFingerprint().isPresent() ? HAS_SECOND : 0);
            content.put((byte) flags)
                    .putLong(entry.key().orElse(0))
                    .put(entry.fingerprint().value().toArray())
                    .put(entry.secondFingerprint()
                            .orElse(Fingerprint.NONE)
                            .value()
                            .toArray());
        }
        return content;
    }

    /** Parses the formats of {@link #toBytes}. Returns empty if the bytes are an ordinary outcome. */
    public static Optional<ChildKeyUse> read(Bytes stored) {
        if (stored.length() < SHORT || stored.byteAt(0) != 0) {
            return Optional.empty();
        }
        ByteBuffer content = ByteBuffer.wrap(stored.toArray()).position(2);
        List<Entry> entries = new ArrayList<>();
        if (stored.length() == SHORT || stored.length() == LONG) {
            Fingerprint first = readFingerprint(content);
            Optional<Fingerprint> second =
                    content.hasRemaining() ? Optional.of(readFingerprint(content)) : Optional.empty();
            entries.add(new Entry(OptionalLong.empty(), stored.byteAt(1) == CERTAIN, first, second));
        }
        while (stored.byteAt(1) == LIST && content.remaining() >= ENTRY) {
            entries.add(readEntry(content));
        }
        return appended(Optional.empty(), entries.stream());
    }

    private static Entry readEntry(ByteBuffer content) {
        int flags = content.get();
        long key = content.getLong();
        Fingerprint first = readFingerprint(content);
        Fingerprint second = readFingerprint(content);
        return new Entry(
                (flags & HAS_KEY) == 0 ? OptionalLong.empty() : OptionalLong.of(key),
                (flags & CERTAIN) != 0,
                first,
                (flags & HAS_SECOND) == 0 ? Optional.empty() : Optional.of(second));
    }

    private static Fingerprint readFingerprint(ByteBuffer content) {
        byte[] bytes = new byte[Fingerprint.LENGTH];
        content.get(bytes);
        return new Fingerprint(Bytes.of(bytes));
    }
}
