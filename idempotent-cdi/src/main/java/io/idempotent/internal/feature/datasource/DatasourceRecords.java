// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.feature.datasource.database.QueriedDatabases;
import io.idempotent.internal.operator.CurrentCall;
import io.idempotent.internal.operator.OperatorRecords;
import io.idempotent.internal.operator.RecordDetails;
import io.idempotent.internal.operator.SearchResult;
import io.idempotent.internal.store.sql.admin.SqlJobs;
import org.jspecify.annotations.Nullable;

/** Presents the records of all datasources and tenants as one {@link IdempotencyRecords}. Thread-safe. */
public final class DatasourceRecords implements OperatorRecords {
    private static final Comparator<IdempotencyRecord> OLDEST_FIRST = Comparator.comparing(IdempotencyRecord::since);

    private final Datasources datasources;
    private final DatasourceStatus status;

    /** A step on one record. It gets the id that the record has in its own database. */
    private interface RecordStep<T> {
        Optional<T> apply(RecordPlace place, OperatorRecords records, String local);
    }

    public DatasourceRecords(Datasources datasources, DatasourceStatus status) {
        this.datasources = datasources;
        this.status = status;
    }

    /**
     * Searches the operation's datasource, or all datasources if this node does not know the operation. A datasource
     * that is down is not skipped, because an empty result means that the next call with this key runs.
     */
    @Override
    public Optional<IdempotencyRecord> find(
            String operation, Optional<String> tenant, Optional<String> caller, @Nullable Object... key) {
        Collection<Datasource> own = datasources.of(operation);
        Collection<Datasource> candidates = own.isEmpty() ? datasources.all() : own;
        List<Datasource> respondingFirst = candidates.stream()
                .map(datasources::leader)
                .sorted(Comparator.comparing(each -> !each.isUp()))
                .toList();
        for (Datasource each : respondingFirst) {
            Optional<IdempotencyRecord> found = each.databases()
                    .queried()
                    .inOne(
                            tenant,
                            (owner, records) -> records.find(operation, tenant, caller, key)
                                    .map(new RecordPlace(each, owner)::mark));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public SearchResult findByKeyPart(String part, int most, BooleanSupplier isTimeUp) {
        List<Datasource> responding = status.toQuery();
        SearchResult all = SearchResult.EMPTY;
        for (Datasource each : responding) {
            all = all.merge(
                    orGap(() -> search(each, most, records -> records.findByKeyPart(part, most, isTimeUp))), most);
        }
        return responding.containsAll(datasources.distinct()) ? all : all.withGap(SearchResult.Reason.UNAVAILABLE);
    }

    /** Searches one database after the other, because {@code fromAll} would take a large one for down. */
    private static SearchResult search(
            Datasource datasource, int most, Function<OperatorRecords, SearchResult> search) {
        QueriedDatabases databases = datasource.databases().queried();
        boolean wereAllUp = databases.areAllUp();
        List<Optional<String>> owners = databases.fromAll((owner, _) -> List.of(owner));
        SearchResult all = wereAllUp && databases.areAllUp()
                ? SearchResult.EMPTY
                : SearchResult.EMPTY.withGap(SearchResult.Reason.UNAVAILABLE);
        for (Optional<String> owner : owners) {
            SearchResult ofOne = orGap(() -> databases
                    .inOne(owner, (_, records) -> Optional.of(search.apply(records)))
                    .orElse(SearchResult.EMPTY));
            all = all.merge(ofOne.mapRecords(new RecordPlace(datasource, owner)::mark), most);
        }
        return all;
    }

    /** Runs a search, and reports a gap if its database cannot be opened or does not respond. */
    private static SearchResult orGap(Supplier<SearchResult> search) {
        try {
            return search.get();
        } catch (IdempotencyException unavailable) {
            return SearchResult.EMPTY.withGap(SearchResult.Reason.UNAVAILABLE);
        }
    }

    /** Each database lists all jobs of the application, so a job is taken only from the datasource that it runs in. */
    @Override
    public List<PeriodicJob> jobs(int most) {
        requirePositive(most);
        return status.toQuery().stream()
                .flatMap(each -> jobsIn(each, most))
                .distinct()
                .sorted(SqlJobs.URGENT_FIRST)
                .toList();
    }

    /** A job without a record is left out if another tenant's database has one, since the job evidently runs there. */
    private Stream<PeriodicJob> jobsIn(Datasource datasource, int most) {
        List<PeriodicJob> all = datasource
                .databases()
                .queried()
                .fromAll((owner, records) -> records.jobs(most).stream()
                        .map(new RecordPlace(datasource, owner)::mark)
                        .toList());
        Set<String> recorded = all.stream()
                .filter(job -> job.record().isPresent())
                .map(PeriodicJob::operation)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(job -> job.record().isPresent() || !recorded.contains(job.operation()))
                .filter(job -> runsIn(job, datasource));
    }

    private boolean runsIn(PeriodicJob job, Datasource datasource) {
        Collection<Datasource> own = datasources.of(job.operation());
        return own.isEmpty() || own.stream().anyMatch(datasource::sharesTablesWith);
    }

    @Override
    public Optional<RecordDetails> readDetails(String id) {
        return on(id, (place, records, local) -> records.readDetails(local).map(found -> found.mapRecord(place::mark)));
    }

    @Override
    public Optional<CurrentCall> readCurrent(String id) {
        return on(id, (place, records, local) -> records.readCurrent(local).map(found -> found.mapRecord(place::mark)));
    }

    @Override
    public Optional<String> previewResult(String id, String json) {
        return on(id, (_, records, local) -> records.previewResult(local, json));
    }

    @Override
    public Optional<String> childKey(String id, String name) {
        return on(id, (_, records, local) -> records.childKey(local, name));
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

    /** Runs a query on each database, and returns the first records in the given order. */
    private List<IdempotencyRecord> list(
            Function<OperatorRecords, List<IdempotencyRecord>> query, Comparator<IdempotencyRecord> order, int most) {
        requirePositive(most);
        List<IdempotencyRecord> all = new ArrayList<>();
        for (Datasource each : status.toQuery()) {
            all.addAll(each.databases()
                    .queried()
                    .fromAll((owner, records) -> query.apply(records).stream()
                            .map(new RecordPlace(each, owner)::mark)
                            .toList()));
        }
        return all.stream().sorted(order).limit(most).toList();
    }

    private static void requirePositive(int most) {
        if (most < 1) {
            throw new IllegalArgumentException("most must be positive");
        }
    }

    private boolean change(String id, BiPredicate<OperatorRecords, String> step) {
        return on(id, (_, records, local) -> Optional.of(step.test(records, local)))
                .orElse(false);
    }

    private <T> Optional<T> on(String id, RecordStep<T> step) {
        RecordPlace.Id parsed = RecordPlace.parse(id, datasources);
        RecordPlace place = parsed.place();
        return place.datasource().databases().queried().inOne(place.tenant(), (owner, records) -> {
            if (!owner.equals(place.tenant())) {
                throw new IllegalArgumentException("This is not the id of a record");
            }
            return step.apply(place, records, parsed.local());
        });
    }
}
