// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.IdempotencyRecord;

/**
 * What a search by a part of a key has found.
 *
 * @param calls the calls, newest first
 * @param gaps what the search has left out. Only if there is no gap does the list have all stored calls with that part
 */
public record SearchResult(List<RecordDetails> calls, Set<Gap> gaps) {
    public static final SearchResult EMPTY = new SearchResult(List.of(), Set.of());

    /**
     * Records that a search has left out.
     *
     * @param operation the operation of those records; empty if they can belong to any
     */
    public record Gap(Reason reason, Optional<String> operation) {}

    /** The reasons why a search can miss a call. The HTTP API reports their names. */
    public enum Reason {
        /** More calls match than were asked for. */
        LIMIT,
        /** The time was up before the search had read all records. */
        TIMEOUT,
        /** A database failed, or had a row that cannot be read. */
        UNAVAILABLE,
        /** The record was written with {@code idempotent.records.store-keys=false}. */
        KEY_NOT_STORED,
        /** An operator has erased the key's text. */
        KEY_ERASED,
        /** The key's text fills its column, so its end may be missing. */
        KEY_CUT,
        /** The key has two expressions with nothing between them. */
        KEY_NOT_SEPARATED,
        /** The key is a one-time token, which is not stored. */
        TOKEN,
        /** This node does not know the operation, and so does not know the constant text in its keys. */
        UNKNOWN_OPERATION,
        /** The operation stores its records outside the database. */
        NOT_IN_DATABASE
    }

    public boolean isOverLimit() {
        return gaps.contains(new Gap(Reason.LIMIT, Optional.empty()));
    }

    public SearchResult withGap(Reason reason) {
        return withGaps(Stream.of(new Gap(reason, Optional.empty())));
    }

    public SearchResult withGaps(Stream<Gap> more) {
        return new SearchResult(calls, Stream.concat(gaps.stream(), more).collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the newest calls of both results, and the gaps of both. */
    public SearchResult merge(SearchResult other, int most) {
        List<RecordDetails> newest = Stream.concat(calls.stream(), other.calls.stream())
                .sorted(Comparator.comparing(RecordDetails::began).reversed())
                .limit(most)
                .toList();
        SearchResult merged = new SearchResult(newest, gaps).withGaps(other.gaps.stream());
        return calls.size() + other.calls.size() > most ? merged.withGap(Reason.LIMIT) : merged;
    }

    public SearchResult mapRecords(UnaryOperator<IdempotencyRecord> change) {
        return new SearchResult(
                calls.stream().map(call -> call.mapRecord(change)).toList(), gaps);
    }
}
