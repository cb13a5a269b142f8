// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.feature.datasource.database.RoutedRecords;
import io.idempotent.internal.operator.OperatorRecords;
import io.idempotent.internal.operator.SearchResult;
import io.idempotent.internal.store.sql.admin.SqlJobs;
import io.idempotent.internal.support.settings.DatasourceName;
import org.jspecify.annotations.Nullable;

/**
 * Presents the records of all {@link Datasources} as one {@link IdempotencyRecords}. The id of a record names its
 * datasource, unless that is {@code idempotent.datasource}. Thread-safe.
 */
public final class DatasourceRecords extends RoutedRecords {
    /** Precedes the datasource in an id. {@link IdempotencyRecord#datasource()} reads it there, too. */
    private static final String SEPARATOR = "~~";

    private final Datasources datasources;
    private final DatasourceStatus status;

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
            Optional<IdempotencyRecord> found = records(each).find(operation, tenant, caller, key);
            if (found.isPresent()) {
                return Optional.of(in(each, found.get()));
            }
        }
        return Optional.empty();
    }

    @Override
    public SearchResult findByKeyPart(String part, int most, BooleanSupplier isTimeUp) {
        List<Datasource> responding = status.toQuery();
        SearchResult all = SearchResult.EMPTY;
        for (Datasource each : responding) {
            SearchResult ofOne = searchOrReportGap(() -> records(each).findByKeyPart(part, most, isTimeUp));
            all = all.merge(ofOne.mapRecords(found -> in(each, found)), most);
        }
        return responding.containsAll(datasources.distinct()) ? all : all.withGap(SearchResult.Reason.UNAVAILABLE);
    }

    @Override
    protected List<IdempotencyRecord> list(Query query, Comparator<IdempotencyRecord> order, int most) {
        List<IdempotencyRecord> all = status.toQuery().stream()
                .flatMap(each -> query.apply(records(each)).stream().map(found -> in(each, found)))
                .toList();
        return datasources.hasNamed() ? all.stream().sorted(order).limit(most).toList() : all;
    }

    /** Each database lists all jobs of the application, so a job is taken only from the database that it runs in. */
    @Override
    public List<PeriodicJob> jobs(int most) {
        List<PeriodicJob> all =
                status.toQuery().stream().flatMap(each -> jobsIn(each, most)).toList();
        return datasources.hasNamed()
                ? all.stream().distinct().sorted(SqlJobs.URGENT_FIRST).toList()
                : all;
    }

    private Stream<PeriodicJob> jobsIn(Datasource datasource, int most) {
        return records(datasource).jobs(most).stream()
                .filter(job -> runsIn(job, datasource))
                .map(job -> withRecord(job, found -> in(datasource, found)));
    }

    private boolean runsIn(PeriodicJob job, Datasource datasource) {
        Collection<Datasource> own = datasources.of(job.operation());
        return own.isEmpty() || own.stream().anyMatch(datasource::sharesTablesWith);
    }

    private static OperatorRecords records(Datasource datasource) {
        return datasource.databases().records();
    }

    private static IdempotencyRecord in(Datasource datasource, IdempotencyRecord found) {
        DatasourceName name = datasource.name();
        return name.isDefault() ? found : withIdSuffix(found, SEPARATOR + encoded(name.name()));
    }

    @Override
    protected <T> Optional<T> on(String id, BiFunction<OperatorRecords, String, Optional<T>> step) {
        int separator = id.indexOf(SEPARATOR);
        Optional<Datasource> datasource = separator < 0
                ? datasources.ofSetting()
                : datasources.find(new DatasourceName(decoded(id.substring(separator + SEPARATOR.length())), false));
        return step.apply(
                records(datasource.orElseThrow(() -> new IllegalArgumentException(
                        "This is not the id of a record in a datasource that this node uses"))),
                separator < 0 ? id : id.substring(0, separator));
    }
}
