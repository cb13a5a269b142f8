// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.outcome;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.zip.CRC32;

import io.idempotent.internal.value.schedule.Schedule;
import io.idempotent.spi.Bytes;

/**
 * Describes a run of a periodic job to later calls and to operators. The note is stored in the run's outcome if that
 * outcome has no data of its own: after the zero byte of a void method's {@link OutcomeKind#NOTHING}, or as the content
 * of {@link OutcomeKind#GONE}. Release 1.1.0 ignores those bytes. The layout is:
 *
 * <pre>
 *   byte 0        format version, 1
 *   bytes 1..8    the retention, in milliseconds
 *   then, if a scheduler has made the call:
 *   bytes 9..16   when the scheduler was asked, in epoch milliseconds
 *   bytes 17..24  milliseconds from then to the next tick; the lowest long if the timer will not fire again
 *   bytes 25..28  the CRC-32 of the timer's declaration
 * </pre>
 *
 * @param retention how long the record is retained, counted from the start of the run
 * @param tick the firing of the timer for which the job ran; empty if no scheduler has made the call
 */
public record RunNote(Duration retention, Optional<Tick> tick) {
    private static final byte VERSION = 1;
    private static final int SHORT = 1 + Long.BYTES;
    private static final int LONG = SHORT + 2 * Long.BYTES + Integer.BYTES;
    private static final long NEVER = Long.MIN_VALUE;

    /**
     * One firing of a timer.
     *
     * @param at when the job was called, by the clock of the timer's node
     * @param untilNext the time from then until the timer fires next; empty if it will not fire again
     * @param declaration the checksum of the timer's declared schedule
     */
    public record Tick(Instant at, Optional<Duration> untilNext, int declaration) {

        /** Returns the tick of a call, with times in whole milliseconds, or empty if no timer has made the call. */
        public static Optional<Tick> of(Schedule schedule) {
            return schedule.source().map(source -> {
                CRC32 checksum = new CRC32();
                checksum.update(source.declaration().getBytes(StandardCharsets.UTF_8));
                return new Tick(
                        Instant.ofEpochMilli(source.askedAt().toEpochMilli()),
                        schedule.untilNext().map(left -> Duration.ofMillis(left.toMillis())),
                        (int) checksum.getValue());
            });
        }

        /** Returns when the timer fires next, by the clock of its node. */
        public Optional<Instant> next() {
            return untilNext.map(at::plus);
        }
    }

    /** Creates the note for a run that a timer with the given schedule has started. */
    public static RunNote of(Duration retention, Schedule schedule) {
        return new RunNote(retention, Tick.of(schedule));
    }

    /** Returns the outcome with this note, or unchanged if the outcome has no place for a note. */
    public Bytes addedTo(Bytes outcome) {
        if (offsetIn(outcome)
                .filter(offset -> offset == OutcomeKind.content(outcome).length)
                .isEmpty()) {
            return outcome;
        }
        ByteBuffer note = ByteBuffer.allocate(tick.isPresent() ? LONG : SHORT)
                .put(VERSION)
                .putLong(retention.toMillis());
        tick.ifPresent(known -> note.putLong(known.at().toEpochMilli())
                .putLong(known.untilNext().map(Duration::toMillis).orElse(NEVER))
                .putInt(known.declaration()));
        return OutcomeKind.of(outcome)
                .envelope(
                        Bytes.joined(OutcomeKind.content(outcome), note.array()).toArray(), OutcomeKind.trace(outcome));
    }

    /** Reads the note of a stored outcome. Returns empty if it has none, or one of an unknown format. */
    public static Optional<RunNote> in(Bytes outcome) {
        return offsetIn(outcome).flatMap(offset -> {
            byte[] content = OutcomeKind.content(outcome);
            int length = content.length - offset;
            if ((length != SHORT && length != LONG) || content[offset] != VERSION) {
                return Optional.empty();
            }
            ByteBuffer note = ByteBuffer.wrap(content, offset + 1, length - 1);
            Duration retention = Duration.ofMillis(note.getLong());
            Optional<Tick> tick = length == SHORT ? Optional.empty() : Optional.of(readTick(note));
            return Optional.of(new RunNote(retention, tick));
        });
    }

    private static Tick readTick(ByteBuffer note) {
        Instant at = Instant.ofEpochMilli(note.getLong());
        long millisUntilNext = note.getLong();
        int declaration = note.getInt();
        Optional<Duration> untilNext =
                millisUntilNext == NEVER ? Optional.empty() : Optional.of(Duration.ofMillis(millisUntilNext));
        return new Tick(at, untilNext, declaration);
    }

    /** Returns where a note begins in the outcome's content, or empty if this kind of outcome cannot have one. */
    private static Optional<Integer> offsetIn(Bytes outcome) {
        if (!OutcomeKind.isPlain(outcome)) {
            return Optional.empty();
        }
        return switch (OutcomeKind.of(outcome)) {
            case NOTHING -> Optional.of(1);
            case GONE -> Optional.of(0);
            default -> Optional.empty();
        };
    }
}
