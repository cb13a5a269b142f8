// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

import io.idempotent.IdempotencyRecord;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.support.settings.DatasourceName;

/**
 * The database that has a record. Row ids are not unique across databases, so the id that operators get ends with the
 * tenant that has its own database, and then with the datasource unless that is {@code idempotent.datasource}.
 */
record RecordPlace(Datasource datasource, Optional<String> tenant) {
    private static final String BEFORE_TENANT = "~";

    /** {@link IdempotencyRecord#datasource()} reads the datasource behind this mark, too. */
    private static final String BEFORE_DATASOURCE = "~~";

    /** An id as operators get it, taken apart. */
    record Id(RecordPlace place, String local) {}

    static Id parse(String id, Datasources datasources) {
        String[] byDatasource = id.split(BEFORE_DATASOURCE, 2);
        String[] byTenant = byDatasource[0].split(BEFORE_TENANT, 2);
        Optional<Datasource> named = byDatasource.length == 1
                ? datasources.ofSetting()
                : datasources.find(new DatasourceName(decoded(byDatasource[1]), false));
        Datasource datasource = named.orElseThrow(() ->
                new IllegalArgumentException("This is not the id of a record in a datasource that this node uses"));
        Optional<String> tenant = byTenant.length == 1 ? Optional.empty() : Optional.of(decoded(byTenant[1]));
        return new Id(new RecordPlace(datasource, tenant), byTenant[0]);
    }

    /** Returns the record with an id that names this place. */
    IdempotencyRecord mark(IdempotencyRecord found) {
        DatasourceName name = datasource.name();
        String suffix = tenant.map(owner -> BEFORE_TENANT + encoded(owner)).orElse("")
                + (name.isDefault() ? "" : BEFORE_DATASOURCE + encoded(name.name()));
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

    PeriodicJob mark(PeriodicJob job) {
        return new PeriodicJob(
                job.operation(),
                job.period(),
                job.state(),
                job.lastRun(),
                job.nextDue(),
                job.record().map(this::mark));
    }

    /** Encodes the name of a database for an id, which must be safe in a URL. */
    private static String encoded(String name) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String decoded(String encoded) {
        try {
            return new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException other) {
            throw new IllegalArgumentException("This is not the id of a record", other);
        }
    }
}
