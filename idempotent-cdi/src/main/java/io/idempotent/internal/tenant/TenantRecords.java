// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tenant;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.sql.admin.SqlJobs;
import org.jspecify.annotations.Nullable;

/**
 * Presents the records in all tenants' databases as one {@link IdempotencyRecords}. Row ids are not unique across
 * databases, so this class appends the tenant to each record's id.
 */
public final class TenantRecords implements IdempotencyRecords {
    private static final char SEPARATOR = '~';
    private static final Comparator<IdempotencyRecord> OLDEST_FIRST = Comparator.comparing(IdempotencyRecord::since);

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

    /**
     * Lists the periodic jobs of all tenants' databases. A database also lists the jobs for which it has no record of a
     * run. Such an entry is left out if another database has a record of that job, since the job evidently runs there.
     */
    @Override
    public List<PeriodicJob> jobs(int most) {
        requirePositive(most);
        List<PeriodicJob> all = databases.fromAll((tenant, database) -> database.records().jobs(most).stream()
                .map(job -> new PeriodicJob(
                        job.operation(),
                        job.period(),
                        job.state(),
                        job.lastRun(),
                        job.nextDue(),
                        job.record().map(found -> in(tenant, found))))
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

    private List<IdempotencyRecord> list(
            Function<IdempotencyRecords, List<IdempotencyRecord>> query,
            Comparator<IdempotencyRecord> order,
            int most) {
        requirePositive(most);
        return databases
                .fromAll((tenant, database) -> query.apply(database.records()).stream()
                        .map(found -> in(tenant, found))
                        .toList())
                .stream()
                .sorted(order)
                .limit(most)
                .toList();
    }

    private static IdempotencyRecord in(Optional<String> database, IdempotencyRecord found) {
        String suffix = database.map(tenant -> SEPARATOR
                        + Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(tenant.getBytes(StandardCharsets.UTF_8)))
                .orElse("");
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

    /**
     * Applies the function to a record in its tenant's database. The id consists of the record's id in that database
     * and the encoded tenant; the function gets only the first part.
     */
    private <T> Optional<T> on(String id, BiFunction<IdempotencyRecords, String, Optional<T>> step) {
        int separator = id.indexOf(SEPARATOR);
        Optional<String> tenant = separator < 0 ? Optional.empty() : Optional.of(tenant(id.substring(separator + 1)));
        String local = separator < 0 ? id : id.substring(0, separator);
        return databases.inOne(tenant, (owner, database) -> step.apply(database.records(), local));
    }

    private static String tenant(String encoded) {
        try {
            return new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException other) {
            throw new IllegalArgumentException("This is not the id of a record", other);
        }
    }

    private boolean change(String id, BiPredicate<IdempotencyRecords, String> step) {
        return on(id, (records, local) -> Optional.of(step.test(records, local)))
                .orElse(false);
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
}
