// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.it.warehouse.Checker.Fault;
import io.idempotent.it.warehouse.Checker.Finding;
import io.idempotent.it.warehouse.Tables.Entry;
import io.idempotent.it.warehouse.app.Bookings;
import io.idempotent.it.warehouse.app.Kind;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Shows the faults to the checker that the warehouse does not produce even without its annotations. */
class CheckerTest {
    private static final Entry BOOKED = new Entry("first", "tea", "receipt", 1, 12, 18);
    private static final Try FIRST = send("first", 10, 20, 200, "receipt");

    @Test
    void acknowledgedCall_needsAnEntryWithItsReceipt() {
        assertThat(check(List.of(BOOKED), FIRST)).isEmpty();
        assertThat(check(List.of(), FIRST)).containsExactly(Fault.ACKNOWLEDGED_BUT_MISSING);
        assertThat(check(List.of(BOOKED), send("first", 10, 20, 200, "other")))
                .containsExactly(Fault.ACKNOWLEDGED_BUT_MISSING);
    }

    @Test
    void skippedCall_mustHaveNoEntry() {
        Entry ofSkipped = new Entry("second", "tea", "other", 2, 19, 21);
        assertThat(check(List.of(BOOKED, ofSkipped), FIRST, send("second", 15, 25, 200, Bookings.SKIPPED)))
                .containsExactly(Fault.APPLIED_BUT_REFUSED);
    }

    @Test
    void twoKeys_mustNotShareANumber() {
        Entry second = new Entry("second", "tea", "receipt", 2, 32, 38);
        assertThat(check(List.of(BOOKED, second), FIRST, send("second", 30, 40, 200, "receipt")))
                .containsExactly(Fault.REPEATED_NUMBER);
    }

    @Test
    void call_mustEnd() {
        assertThat(check(List.of(), send("first", 10, 20, Try.HANGS, ""))).containsExactly(Fault.NEVER_ENDED);
        assertThat(check(List.of(), send("first", 10, 20, 503, ""))).containsExactly(Fault.NEVER_ENDED);
    }

    @Test
    void skippedCall_needsARivalAtTheSameTime() {
        assertThat(check(List.of(BOOKED), FIRST, send("second", 15, 25, 200, Bookings.SKIPPED)))
                .isEmpty();
        assertThat(check(List.of(BOOKED), FIRST, send("second", 21, 25, 200, Bookings.SKIPPED)))
                .containsExactly(Fault.KEPT_FROM_A_FREE_LOCK);
        assertThat(check(List.of(BOOKED), FIRST, send("second", 5, 9, 200, Bookings.SKIPPED)))
                .containsExactly(Fault.KEPT_FROM_A_FREE_LOCK);
    }

    @Test
    void lock_mustNotBeRejectedForItsSnapshot() {
        assertThat(check(List.of(), send("first", 10, 20, 400, "IDEMPOTENT-735")))
                .contains(Fault.LOCK_REJECTED_FOR_A_SNAPSHOT);
    }

    private static Try send(String key, long sentAt, long endedAt, int status, String body) {
        return new Try(new Request(Kind.REPRICE, key, List.of("tea"), false, 0), 0, sentAt, endedAt, status, body);
    }

    private static List<Fault> check(List<Entry> journal, Try... tries) {
        List<Delivery> deliveries =
                Stream.of(tries).map(one -> new Delivery(List.of(one))).toList();
        Tables tables = new Tables(journal, Map.of("tea", journal.size()));
        return Checker.check(deliveries, tables, false).stream()
                .map(Finding::fault)
                .toList();
    }
}
