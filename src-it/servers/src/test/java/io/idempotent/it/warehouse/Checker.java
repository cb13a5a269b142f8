// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.warehouse.Tables.Entry;
import io.idempotent.it.warehouse.Try.Outcome;
import io.idempotent.it.warehouse.app.Bookings;
import io.idempotent.it.warehouse.app.Kind;

/** Compares the responses of one run with the application's tables. It compares the order of events, but no duration. */
final class Checker {
    /** The ways in which a run can be wrong. */
    enum Fault {
        APPLIED_TWICE,
        ACKNOWLEDGED_BUT_MISSING,
        APPLIED_BUT_REFUSED,
        UNEQUAL_REPLAY,
        REPEATED_NUMBER,
        OVERLAP,
        LOST_UPDATE,
        NEVER_ENDED,
        KEPT_FROM_A_FREE_LOCK,
        LOCK_REJECTED_FOR_A_SNAPSHOT
    }

    /** A fault, with the journal's entries and the tries that show it. */
    record Finding(Fault fault, List<?> evidence) {
        @Override
        public String toString() {
            return evidence.stream().map(String::valueOf).collect(Collectors.joining("\n    ", fault + "\n    ", ""));
        }
    }

    private final List<Finding> findings = new ArrayList<>();
    private final List<Try> tries;
    private final Map<String, List<Try>> triesByKey;

    private Checker(List<Delivery> deliveries) {
        tries = deliveries.stream()
                .flatMap(delivery -> delivery.tries().stream())
                .toList();
        triesByKey = group(tries, one -> one.request().key());
    }

    /** After a crash, a call may be rejected although nobody holds its lock. All other rules hold in every run. */
    static List<Finding> check(List<Delivery> deliveries, Tables tables, boolean hasCrashed) {
        Checker checker = new Checker(deliveries);
        Map<String, List<Entry>> byKey = group(tables.journal(), Entry::key);
        Map<String, List<Entry>> byArticle = group(tables.journal(), Entry::article);
        checker.triesByKey.forEach(
                (key, tries) -> checker.checkKey(tries, byKey.getOrDefault(key, List.of()), hasCrashed));
        tables.stock()
                .forEach((article, total) ->
                        checker.checkArticle(article, total, byArticle.getOrDefault(article, List.of())));
        group(tables.journal(), Entry::receipt).values().forEach(checker::checkReceipt);
        deliveries.forEach(checker::checkEnd);
        checker.tries.forEach(checker::checkSnapshot);
        if (!hasCrashed) {
            checker.tries.forEach(checker::checkRejection);
        }
        return checker.findings;
    }

    private void checkKey(List<Try> ofKey, List<Entry> entries, boolean hasCrashed) {
        Request request = ofKey.get(0).request();
        List<String> changed = entries.stream().map(Entry::article).toList();
        List<String> responses = ofKey.stream()
                .filter(Try::isAcknowledged)
                .map(Try::body)
                .distinct()
                .toList();
        if (changed.stream().distinct().count() < changed.size()) {
            report(Fault.APPLIED_TWICE, entries, ofKey);
        }
        if (responses.size() > 1) {
            report(Fault.UNEQUAL_REPLAY, entries, ofKey);
        }
        if (!responses.stream().allMatch(response -> isBooked(request, response, entries))) {
            report(Fault.ACKNOWLEDGED_BUT_MISSING, entries, ofKey);
        }
        if (!entries.isEmpty() && ofKey.stream().noneMatch(Checker::mayHaveCommitted)) {
            report(Fault.APPLIED_BUT_REFUSED, entries, ofKey);
        }
        // A job may be skipped for a duplicate that then fails, but that duplicate is retried. Only a try that a
        // crash has ended leaves a lease behind, during which its own retry is skipped.
        boolean hasLeftLease = hasCrashed && ofKey.stream().anyMatch(one -> one.outcome() == Outcome.FAILED);
        if (request.kind() == Kind.JOB && entries.isEmpty() && !hasLeftLease) {
            report(Fault.ACKNOWLEDGED_BUT_MISSING, entries, ofKey);
        }
    }

    private static boolean isBooked(Request request, String response, List<Entry> entries) {
        return entries.stream()
                .filter(entry -> response.equals(entry.receipt()) || response.equals(Bookings.IMPORTED))
                .map(Entry::article)
                .toList()
                .containsAll(request.articles());
    }

    /** A transaction also counts as lost if the outcome of its commit is unknown. */
    private static boolean mayHaveCommitted(Try one) {
        return switch (one.outcome()) {
            case SKIPPED, NOT_DUE, IN_PROGRESS, ROLLED_BACK -> false;
            case ACKNOWLEDGED, TRANSACTION_LOST, FAILED, DEAD_END -> true;
        };
    }

    /** Each holder must begin after the previous one has ended, and must add one to that holder's total. */
    private void checkArticle(String article, int total, List<Entry> entries) {
        List<Entry> holders = entries.stream()
                .sorted(Comparator.comparingLong(Entry::enteredAt))
                .toList();
        for (int i = 1; i < holders.size(); i++) {
            Entry previous = holders.get(i - 1);
            Entry next = holders.get(i);
            if (next.enteredAt() < previous.leftAt()) {
                reportEntries(Fault.OVERLAP, List.of(previous, next));
            }
            if (next.total() != previous.total() + 1) {
                reportEntries(Fault.LOST_UPDATE, List.of(previous, next));
            }
        }
        int lastWritten =
                holders.isEmpty() ? 0 : holders.get(holders.size() - 1).total();
        if (total != lastWritten) {
            report(Fault.LOST_UPDATE, List.of(article + " has " + total + " instead of " + lastWritten), List.of());
        }
    }

    /** The receipt of an order is its document number, and the other receipts are random. */
    private void checkReceipt(List<Entry> entries) {
        if (group(entries, Entry::key).size() > 1) {
            reportEntries(Fault.REPEATED_NUMBER, entries);
        }
    }

    private void checkEnd(Delivery delivery) {
        if (delivery.last().needsRetry() || delivery.last().outcome() == Outcome.DEAD_END) {
            report(Fault.NEVER_ENDED, List.of(delivery.last()), List.of());
        }
    }

    private void checkSnapshot(Try one) {
        if (one.body().contains("IDEMPOTENT-735") || one.body().contains("has held this lock since")) {
            report(Fault.LOCK_REJECTED_FOR_A_SNAPSHOT, List.of(one), List.of());
        }
    }

    /** A call may be turned away only if another try has wanted the same lock meanwhile. */
    private void checkRejection(Try rejected) {
        if (rejected.isTurnedAway() && tries.stream().noneMatch(other -> isRival(other, rejected))) {
            List<Try> earlier = tries.stream()
                    .filter(other -> sharesLock(other, rejected) && other.sentAt() < rejected.sentAt())
                    .toList();
            report(Fault.KEPT_FROM_A_FREE_LOCK, List.of(rejected), earlier);
        }
    }

    /** Only a success shows that a lock has ended. After a failure, the library may release it later. */
    private static boolean isRival(Try other, Try rejected) {
        boolean hasEndedBefore = other.isAcknowledged() && other.endedAt() < rejected.sentAt();
        return !other.equals(rejected)
                && sharesLock(other, rejected)
                && other.sentAt() < rejected.endedAt()
                && !hasEndedBefore;
    }

    private static boolean sharesLock(Try one, Try other) {
        return !Collections.disjoint(one.request().articles(), other.request().articles());
    }

    private void reportEntries(Fault fault, List<Entry> entries) {
        List<Try> senders = entries.stream()
                .flatMap(entry -> triesByKey.getOrDefault(entry.key(), List.of()).stream())
                .toList();
        report(fault, entries, senders);
    }

    private void report(Fault fault, List<?> facts, List<Try> related) {
        findings.add(new Finding(
                fault, Stream.concat(facts.stream(), related.stream()).toList()));
    }

    private static <T> Map<String, List<T>> group(Collection<T> all, Function<T, String> name) {
        return all.stream().collect(Collectors.groupingBy(name));
    }
}
