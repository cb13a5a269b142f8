// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.doubt.InDoubtRecords.InDoubtRecord;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

import static io.idempotent.testkit.internal.Calls.DONE;
import static io.idempotent.testkit.internal.Calls.LONG;
import static io.idempotent.testkit.internal.Calls.call;
import static io.idempotent.testkit.internal.Calls.expect;
import static io.idempotent.testkit.internal.Calls.expectApplied;
import static io.idempotent.testkit.internal.Calls.newKey;
import static io.idempotent.testkit.internal.Report.require;

/** Checks with one call at a time: what the database stores, counts and returns. */
final class RecordChecks {
    /** Less than the smallest difference between time zones. */
    private static final Duration MOST_SKEW = Duration.ofMinutes(5);

    /** For clocks that tick in steps. */
    private static final long TICK_MILLIS = 40;

    private static final Duration BRIEF = Duration.ofMillis(1);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** Around the sizes at which drivers change how they send a value, and the default of {@code idempotent.max-result}. */
    private static final List<Integer> SIZES =
            List.of(1, 2_001, 4_001, 8_001, 32_768, 65_536, CheckRun.MAX_RESULT + 26);

    /** More than fit into one list of values on some databases. */
    private static final int MANY = 1_001;

    private final Calls calls;

    RecordChecks(Calls calls) {
        this.calls = calls;
    }

    private record Reading(long stored, long nanosBefore, long nanosAfter) {}

    String clock() throws Exception {
        Reading first = readClock();
        long skew = first.stored() - System.currentTimeMillis();
        require(
                Math.abs(skew) < MOST_SKEW.toMillis(),
                "The database's time is " + skew / 60_000
                        + " minutes from this machine's. Either a clock is wrong, or the library"
                        + " reads local time instead of UTC.");
        Calls.letPass(PAUSE);
        Reading second = readClock();
        long advance = second.stored() - first.stored();
        long least = (second.nanosBefore() - first.nanosAfter()) / 1_000_000;
        long most = (second.nanosAfter() - first.nanosBefore()) / 1_000_000;
        require(
                advance >= least - TICK_MILLIS && advance <= most + TICK_MILLIS,
                "The database's time advanced by " + advance + " ms while " + least + " to " + most + " ms passed");
        return "UTC, " + skew + " ms from this machine's, and it advances";
    }

    private Reading readClock() throws SQLException {
        long before = System.nanoTime();
        Hold hold = calls.reserve(call(newKey()));
        long after = System.nanoTime();
        return new Reading(ofRow("reserved_at", hold.digest()), before, after);
    }

    /** Each reservation takes the pool's next connection. */
    String ids() throws Exception {
        long last = 0;
        for (int i = 0; i < 25; i++) {
            Hold hold = calls.reserve(call(newKey()));
            require(hold.fence().orElseThrow() > last, "A later row got a smaller id. Ids must be generated in order.");
            last = hold.fence().orElseThrow();
            expectApplied(calls.node().completeApart(hold, DONE), "Completing a row by its generated id");
        }
        Hold expired = expiredRecord();
        SqlAdmin.of(calls.node()).purge().run();
        require(
                calls.reserve(call(newKey())).fence().orElseThrow()
                        > expired.fence().orElseThrow(),
                "The id of a deleted row was generated again");
        return "they grow across connections, and after a delete";
    }

    /** A success whose retention has expired. */
    private Hold expiredRecord() throws InterruptedException {
        Reservation any = call(newKey());
        Hold hold = calls.reserve(
                new Reservation(any.digest(), any.fingerprint(), any.owner(), BRIEF, BRIEF, any.origin()));
        expectApplied(
                calls.node().completeApart(hold, Completion.keep(Calls.RESULT, BRIEF, Optional.empty())),
                "Completing a call");
        Calls.letPass(PAUSE);
        return hold;
    }

    String duplicates() throws Exception {
        Digest key = newKey();
        Hold hold = calls.reserve(call(key));
        expect(
                Acquisition.InProgress.class,
                calls.node().acquire(call(key), KeyHint.NEW),
                "A duplicate of a running call");
        expectApplied(calls.node().completeApart(hold, DONE), "Completing a call");
        expect(
                Acquisition.Succeeded.class,
                calls.node().acquire(call(key), KeyHint.NEW),
                "A duplicate of a completed call");
        int earlier = calls.newEffect();
        int later = calls.newEffect();
        calls.inTransaction(() -> {
            calls.write(earlier);
            expect(
                    Acquisition.Succeeded.class,
                    calls.node().claim(call(key), DONE),
                    "A duplicate in the caller's transaction");
            calls.write(later);
            return key;
        });
        require(
                calls.timesWritten(earlier) == 1 && calls.timesWritten(later) == 1,
                "A duplicate key has undone the work of the caller's transaction");
        return "recognised, and the caller's transaction goes on";
    }

    String strings() throws Exception {
        List<String> keys = List.of("", " ", "a ", "'\"\\%_?;--", "Łódź-東京-😀", "k".repeat(255));
        for (String key : keys) {
            Reservation.Origin origin = new Reservation.Origin(
                    Optional.of(key.length() < 200 ? key : "t".repeat(199)), "é-" + keys.indexOf(key), key);
            require(
                    storedAs(origin).equals(origin),
                    "The key '" + key + "', its tenant or its operation came back changed");
        }
        for (String character : List.of("ż", "東", "😀")) {
            String key = character.repeat(300);
            String stored = storedAs(new Reservation.Origin(Optional.of(key), character, key))
                    .key();
            require(!stored.isEmpty() && key.startsWith(stored), "A long key of '" + character + "' came back changed");
        }
        return "empty, non-ASCII and longest keys come back as they were";
    }

    private Reservation.Origin storedAs(Reservation.Origin origin) throws Exception {
        Hold hold = calls.reserve(Calls.reconciledCall(origin, LONG));
        expectApplied(calls.node().doubt(hold, Doubt.FAILED, Duration.ZERO), "Marking a call as in doubt");
        List<InDoubtRecord> found = SqlAdmin.of(calls.node()).doubts().due(origin.operation(), 2);
        require(found.size() == 1, "A search by operation found " + found.size() + " records instead of one");
        return found.get(0).origin();
    }

    String results() throws Exception {
        for (int size : SIZES) {
            byte[] content = new byte[size];
            new Random(size).nextBytes(content);
            content[size - 1] = 0; // some types drop or pad trailing zeros
            Completion completion = Completion.keep(Bytes.of(content), LONG, Optional.of("note"));
            Hold reserved = calls.reserve(call(newKey()));
            Hold claimed = calls.inTransaction(() -> {
                Hold hold = calls.claim(call(newKey()));
                expectApplied(calls.node().complete(hold, completion), "Storing " + size + " bytes under a claim");
                expectApplied(calls.node().complete(reserved, completion), "Storing " + size + " bytes");
                return hold;
            });
            for (Hold hold : List.of(reserved, claimed)) {
                Bytes replayed = expect(
                                Acquisition.Succeeded.class,
                                calls.node().acquire(call(hold.digest()), KeyHint.NEW),
                                "A duplicate")
                        .outcome();
                require(
                        replayed.equals(Bytes.of(content)),
                        "A result of " + size + " bytes came back changed, as " + replayed);
            }
        }
        Hold withoutResult = calls.reserve(call(newKey()));
        expectApplied(calls.node().completeApart(withoutResult, Completion.FREE), "Storing NULL");
        return "NULL, and 1 byte to 1 MiB";
    }

    String leases() throws Exception {
        List<Renewal> many = Stream.generate(() -> new Renewal(calls.reserve(call(newKey())), LONG))
                .limit(MANY)
                .toList();
        for (String which : List.of("first", "second")) {
            require(
                    calls.node().renew(many).stream().allMatch(Renewal.Answer.CONFIRMED::equals),
                    "The " + which + " renewal of " + MANY + " leases was not confirmed");
        }
        Hold renewed = calls.reserve(call(newKey(), BRIEF));
        calls.node().renew(List.of(new Renewal(renewed, LONG)));
        Hold abandoned = calls.reserve(call(newKey(), BRIEF));
        calls.node().renew(List.of(new Renewal(abandoned, BRIEF)));
        Hold unknown = calls.reserve(
                Calls.reconciledCall(new Reservation.Origin(Optional.empty(), "reconciled", "key"), BRIEF));
        Calls.letPass(PAUSE);
        expect(
                Acquisition.InProgress.class,
                calls.node().acquire(call(renewed.digest()), KeyHint.NEW),
                "A duplicate of a renewed call");
        Hold successor = calls.reserve(call(abandoned.digest()));
        require(
                successor.fence().orElseThrow() > abandoned.fence().orElseThrow(),
                "A takeover did not raise the fencing token");
        require(
                calls.node().renew(List.of(new Renewal(abandoned, LONG))).equals(List.of(Renewal.Answer.LOST))
                        && calls.node().completeApart(abandoned, DONE).equals(Transition.NOT_OWNER),
                "A call that lost its key was not rejected");
        List<Digest> inDoubt = new ArrayList<>();
        SqlAdmin.of(calls.node())
                .doubts()
                .endExpired(10, found -> inDoubt.add(found.hold().digest()));
        require(
                inDoubt.equals(List.of(unknown.digest())),
                "The scan for expired leases found " + inDoubt.size() + " instead of one");
        return MANY + " renewed at once; an expired one is taken over or in doubt";
    }

    String purge() throws Exception {
        Hold kept = calls.reserve(call(newKey()));
        expectApplied(calls.node().completeApart(kept, DONE), "Completing a call");
        Hold expired = expiredRecord();
        SqlAdmin.of(calls.node()).purge().run();
        require(ofRow("COUNT(*)", expired.digest()) == 0, "An expired record was not removed");
        require(ofRow("COUNT(*)", kept.digest()) == 1, "A record was removed before its retention expired");
        return "removes expired records only";
    }

    private long ofRow(String expression, Digest key) throws SQLException {
        return calls.number(
                "SELECT " + expression + " FROM " + calls.tables().reservation() + " WHERE digest = ?",
                key.value().toArray());
    }
}
