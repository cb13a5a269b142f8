// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource.database;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.operator.CurrentCall;
import io.idempotent.internal.operator.OperatorRecords;
import io.idempotent.internal.operator.RecordDetails;
import io.idempotent.internal.operator.SearchResult;
import org.jspecify.annotations.Nullable;

/**
 * The base of an {@link IdempotencyRecords} that covers several databases. Row ids are not unique across databases, so
 * a subclass appends the database's name to each record's id. This class sends each change to that database.
 */
public abstract class RoutedRecords implements OperatorRecords {
    private static final Comparator<IdempotencyRecord> OLDEST_FIRST = Comparator.comparing(IdempotencyRecord::since);

    /** Applies the function to the records of the database that the id names. It gets the id without that name. */
    protected abstract <T> Optional<T> on(String id, BiFunction<OperatorRecords, String, Optional<T>> step);

    /** Encodes the name of a database for an id, which must be safe in a URL. */
    public static String encoded(String name) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    }

    public static String decoded(String encoded) {
        try {
            return new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException other) {
            throw new IllegalArgumentException("This is not the id of a record", other);
        }
    }

    public static IdempotencyRecord withIdSuffix(IdempotencyRecord found, String suffix) {
        return new IdempotencyRecord(
                found.id() + suffix,
                found.operation(),
                found.tenant(),
                found.state(),
                found.since(),
                found.attempts(),
                found.leaseUntil(),
                found.timesAsked(),
                found.note(),
                found.failure(),
                found.key(),
                found.childKeys(),
                found.expiresAt());
    }

    public static PeriodicJob withRecord(PeriodicJob job, UnaryOperator<IdempotencyRecord> change) {
        return new PeriodicJob(
                job.operation(),
                job.period(),
                job.state(),
                job.lastRun(),
                job.nextDue(),
                job.record().map(change));
    }

    private boolean change(String id, BiPredicate<OperatorRecords, String> step) {
        return on(id, (records, local) -> Optional.of(step.test(records, local)))
                .orElse(false);
    }

    /** Runs the search of one database, and reports a gap if that database cannot be opened or does not respond. */
    public static SearchResult searchOrReportGap(Supplier<SearchResult> search) {
        try {
            return search.get();
        } catch (IdempotencyException unavailable) {
            return SearchResult.EMPTY.withGap(SearchResult.Reason.UNAVAILABLE);
        }
    }

    @Override
    public Optional<RecordDetails> readDetails(String id) {
        return on(id, OperatorRecords::readDetails)
                .map(details -> details.mapRecord(
                        local -> withIdSuffix(local, id.substring(local.id().length()))));
    }

    @Override
    public Optional<CurrentCall> readCurrent(String id) {
        return on(
                id,
                (records, local) -> records.readCurrent(local)
                        .map(call -> call.mapRecord(found -> withIdSuffix(found, id.substring(local.length())))));
    }

    @Override
    public Optional<String> previewResult(String id, String json) {
        return on(id, (records, local) -> records.previewResult(local, json));
    }

    @Override
    public Optional<String> childKey(String id, String name) {
        return on(id, (records, local) -> records.childKey(local, name));
    }

    @Override
    public boolean free(String id, String who, String why) {
        return change(id, (records, local) -> records.free(local, who, why));
    }

    @Override
    public boolean happened(String id, @Nullable Object result, String who, String why) {
        return change(id, (records, local) -> records.happened(local, result, who, why));
    }

    @Override
    public boolean happenedWithJson(String id, String json, String who, String why) {
        return change(id, (records, local) -> records.happenedWithJson(local, json, who, why));
    }

    @Override
    public boolean happenedWithoutResult(String id, String who, String why) {
        return change(id, (records, local) -> records.happenedWithoutResult(local, who, why));
    }

    @Override
    public boolean askAgain(String id, String who, String why) {
        return change(id, (records, local) -> records.askAgain(local, who, why));
    }

    @Override
    public boolean runAgain(String id, String who, String why) {
        return change(id, (records, local) -> records.runAgain(local, who, why));
    }

    @Override
    public boolean erase(String id, String who, String why) {
        return change(id, (records, local) -> records.erase(local, who, why));
    }

    @Override
    public List<IdempotencyRecord> inDoubt(int most) {
        return list(records -> records.inDoubt(most), OLDEST_FIRST, most);
    }

    @Override
    public List<IdempotencyRecord> running(int most) {
        return list(records -> records.running(most), OLDEST_FIRST, most);
    }

    @Override
    public List<IdempotencyRecord> failed(int most) {
        return list(records -> records.failed(most), OLDEST_FIRST.reversed(), most);
    }

    /** Lists records of one database. */
    public interface Query extends Function<OperatorRecords, List<IdempotencyRecord>> {}

    /** Runs a query on each database, and returns the first records in the given order. */
    protected abstract List<IdempotencyRecord> list(Query query, Comparator<IdempotencyRecord> order, int most);
}
