// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import io.idempotent.internal.feature.datasource.database.OpenDatabase;
import io.idempotent.internal.store.sql.Route;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.IdempotencyStore;

/** Holds one {@link TenantDatabase} for each tenant that the application lists or that has made a call. Thread-safe. */
public final class Tenants implements AutoCloseable {
    private final TenantContext context;
    private final BiFunction<Optional<String>, Route, OpenDatabase> opener;
    private final BooleanSupplier mayList;
    private final LongSupplier ticker;
    private final Map<Optional<String>, TenantDatabase> known = new ConcurrentHashMap<>();
    private final Set<TenantDatabase> unlisted = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasTriedWithoutTenant = new AtomicBoolean();
    private final AtomicBoolean isListFailing = new AtomicBoolean();

    /**
     * Creates an instance that has no tenants yet.
     *
     * @param opener opens a tenant's database, on a thread that is switched to that tenant; the message of its
     *     exception is logged
     * @param mayList returns whether the application has started. Until then the tenants are not listed, and only calls
     *     open databases
     */
    public Tenants(
            TenantContext context,
            BiFunction<Optional<String>, Route, OpenDatabase> opener,
            BooleanSupplier mayList,
            LongSupplier ticker) {
        this.context = context;
        this.opener = opener;
        this.mayList = mayList;
        this.ticker = ticker;
    }

    // The following methods serve idempotent calls.

    /** Returns a tenant's store. This does not open the database yet, so it is safe on an event-loop thread. */
    public IdempotencyStore store(Optional<String> tenant) {
        return recordCall(tenant).store();
    }

    /**
     * Returns the database of the current call's tenant, and opens it if necessary.
     *
     * @throws io.idempotent.StoreUnavailableException if the database cannot be opened
     */
    public OpenDatabase current() {
        return recordCall(context.current()).openOrReject();
    }

    /**
     * Returns a tenant's database, and notes that a call has used it. A tenant that is not known yet is added at once,
     * so that the call does not have to wait for the next refresh of the application's tenant list.
     */
    private TenantDatabase recordCall(Optional<String> tenant) {
        TenantDatabase database = known.computeIfAbsent(tenant, this::create);
        database.recordCall();
        return database;
    }

    private TenantDatabase create(Optional<String> tenant) {
        return new TenantDatabase(
                tenant, () -> context.callAs(tenant, () -> opener.apply(tenant, context.routeTo(tenant))), ticker);
    }

    // The following methods serve background work and operators.

    /** Returns the databases of the tenants that are already known, without asking the application for its list. */
    List<TenantDatabase> known() {
        return List.copyOf(known.values());
    }

    Optional<TenantDatabase> known(Optional<String> tenant) {
        return Optional.ofNullable(known.get(tenant));
    }

    /**
     * Returns whether some tenants may be unknown, because the last attempt to list them failed or the application has
     * not started yet.
     */
    boolean isListMissing() {
        return isListFailing.get() || !mayList.getAsBoolean();
    }

    /**
     * Adds the tenants that the application lists now, and returns the databases of all known tenants. Call it on a
     * thread without a tenant.
     */
    List<TenantDatabase> addListed() {
        listTenants();
        return known();
    }

    /**
     * Refreshes the known tenants from the application's tenant list, and returns their databases. A tenant that is
     * missing from the list is removed, unless a call has used its database since the last refresh. The database for
     * calls without a tenant is removed only if, in addition, it could not be opened. The next call without a tenant
     * then tries to open it again.
     */
    List<TenantDatabase> update() {
        // Note which tenants had calls first, and only then fetch the application's tenant list. In the opposite order,
        // a new tenant could be created and make a call between the two steps. It would then wrongly be reported as
        // missing from the list.
        List<TenantDatabase> before = known();
        Set<TenantDatabase> called =
                Set.copyOf(before.stream().filter(TenantDatabase::takeCalls).toList());
        listTenants().ifPresent(listed -> {
            unlisted.removeIf(database -> listed.contains(database.tenant()));
            before.stream()
                    .filter(database -> !listed.contains(database.tenant()))
                    .forEach(database -> handleUnlisted(database, called.contains(database)));
        });
        return known();
    }

    private void handleUnlisted(TenantDatabase database, boolean wasCalled) {
        if (database.tenant().isEmpty()) {
            if (!wasCalled && database.failedToOpen()) {
                known.remove(database.tenant(), database);
            }
        } else if (!wasCalled) {
            known.remove(database.tenant(), database);
            unlisted.remove(database);
            database.close();
        } else if (unlisted.add(database)) {
            Warnings.log(
                    new Problem(
                            Message.UNLISTED_TENANT,
                            database.toString(),
                            "has calls, but TenantDatabases.tenants() does not list it. Once its calls pause, its calls in doubt are not"
                                    + " reconciled and its records are not purged. List it under the name that the TenantResolver returns"));
        }
    }

    private Optional<Set<Optional<String>>> listTenants() {
        if (!mayList.getAsBoolean()) {
            return Optional.empty();
        }
        if (hasTriedWithoutTenant.compareAndSet(false, true)) {
            known.computeIfAbsent(Optional.empty(), this::create);
        }
        try {
            Set<Optional<String>> listed = new LinkedHashSet<>();
            context.names().forEach(name -> listed.add(Optional.of(name)));
            listed.forEach(tenant -> known.computeIfAbsent(tenant, this::create));
            isListFailing.set(false);
            return Optional.of(listed);
        } catch (Exception failure) {
            listFailed(failure);
            return Optional.empty();
        }
    }

    void listFailed(Exception failure) {
        if (isListFailing.compareAndSet(false, true)) {
            Problem problem = new Problem(
                    Message.TENANT_LIST_FAILED,
                    "TenantDatabases.tenants()",
                    "failed. Until it succeeds, background work and the console cover only the tenants that this node knows"
                            + " already. It is called on a thread without a tenant");
            Warnings.log(problem, failure);
        }
    }

    @Override
    public void close() {
        known.values().forEach(TenantDatabase::close);
    }
}
