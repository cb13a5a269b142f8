// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.feature.datasource.database.RoutedRecords;
import io.idempotent.internal.operator.OperatorRecords;
import io.idempotent.internal.operator.SearchResult;
import io.idempotent.internal.store.sql.admin.SqlJobs;
import io.idempotent.spi.Monitoring.State;
import org.jspecify.annotations.Nullable;

/**
 * Presents the records in all tenants' databases as one {@link IdempotencyRecords}. Row ids are not unique across
 * databases, so this class appends the tenant to each record's id.
 */
public final class TenantRecords extends RoutedRecords {
    private static final char SEPARATOR = '~';

    private final TenantOverview databases;

    public TenantRecords(TenantOverview databases) {
        this.databases = databases;
    }

    @Override
    public Optional<IdempotencyRecord> find(
            String operation, Optional<String> tenant, Optional<String> caller, @Nullable Object... key) {
        return databases.inOne(
                tenant,
                (owner, database) ->
                        database.records().find(operation, tenant, caller, key).map(found -> in(owner, found)));
    }

    /**
     * Searches one database after the other. The search does not run inside {@link TenantOverview#fromAll}, which would
     * take a database for down if it is merely large.
     */
    @Override
    public SearchResult findByKeyPart(String part, int most, BooleanSupplier isTimeUp) {
        boolean wereAllUp = databases.state() == State.UP;
        List<Optional<String>> tenants = databases.fromAll((tenant, database) -> List.of(tenant));
        SearchResult all = wereAllUp && databases.state() == State.UP
                ? SearchResult.EMPTY
                : SearchResult.EMPTY.withGap(SearchResult.Reason.UNAVAILABLE);
        TenantOverview.Query<Optional<SearchResult>> search =
                (tenant, database) -> Optional.of(database.records().findByKeyPart(part, most, isTimeUp));
        for (Optional<String> tenant : tenants) {
            SearchResult ofOne =
                    searchOrReportGap(() -> databases.inOne(tenant, search).orElse(SearchResult.EMPTY));
            all = all.merge(ofOne.mapRecords(found -> in(tenant, found)), most);
        }
        return all;
    }

    /**
     * Lists the periodic jobs of all tenants' databases. A database also lists the jobs for which it has no record of a
     * run. Such an entry is left out if another database has a record of that job, since the job evidently runs there.
     */
    @Override
    public List<PeriodicJob> jobs(int most) {
        requirePositive(most);
        List<PeriodicJob> all = databases.fromAll((tenant, database) -> database.records().jobs(most).stream()
                .map(job -> withRecord(job, found -> in(tenant, found)))
                .toList());
        Set<String> known = all.stream()
                .filter(job -> job.record().isPresent())
                .map(PeriodicJob::operation)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(job -> job.record().isPresent() || !known.contains(job.operation()))
                .distinct()
                .sorted(SqlJobs.URGENT_FIRST)
                .toList();
    }

    private static void requirePositive(int most) {
        if (most < 1) {
            throw new IllegalArgumentException("most must be positive");
        }
    }

    @Override
    protected List<IdempotencyRecord> list(Query query, Comparator<IdempotencyRecord> order, int most) {
        requirePositive(most);
        List<IdempotencyRecord> ofAllTenants =
                databases.fromAll((tenant, database) -> query.apply(database.records()).stream()
                        .map(found -> in(tenant, found))
                        .toList());
        return ofAllTenants.stream().sorted(order).limit(most).toList();
    }

    private static IdempotencyRecord in(Optional<String> database, IdempotencyRecord found) {
        return withIdSuffix(
                found, database.map(tenant -> SEPARATOR + encoded(tenant)).orElse(""));
    }

    @Override
    protected <T> Optional<T> on(String id, BiFunction<OperatorRecords, String, Optional<T>> step) {
        int separator = id.indexOf(SEPARATOR);
        Optional<String> tenant = separator < 0 ? Optional.empty() : Optional.of(decoded(id.substring(separator + 1)));
        String local = separator < 0 ? id : id.substring(0, separator);
        return databases.inOne(tenant, (owner, database) -> step.apply(database.records(), local));
    }
}
