// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tenant;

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

import io.idempotent.internal.database.OpenDatabase;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.sql.Route;
import io.idempotent.spi.IdempotencyStore;

/** The databases of the tenants that the application lists, or whose calls have come. Thread-safe. */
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
     * Knows no tenant yet.
     *
     * @param opener called as the tenant; the message of its failure is logged
     * @param mayList whether the application has started; before, only calls open databases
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

    // For calls.

    /** A tenant's store. Opens nothing yet, so it may be asked for on an event loop. */
    public IdempotencyStore store(Optional<String> tenant) {
        return called(tenant).store();
    }

    /**
     * The database of the current tenant.
     *
     * @throws io.idempotent.StoreUnavailableException if it cannot be opened
     */
    public OpenDatabase current() {
        return called(context.current()).openOrReject();
    }

    /** A call does not wait for its tenant to be listed. */
    private TenantDatabase called(Optional<String> tenant) {
        TenantDatabase database = known.computeIfAbsent(tenant, this::create);
        database.recordCall();
        return database;
    }

    private TenantDatabase create(Optional<String> tenant) {
        return new TenantDatabase(
                tenant, () -> context.callAs(tenant, () -> opener.apply(tenant, context.routeTo(tenant))), ticker);
    }

    // For background work and operators.

    /** Without asking the application. */
    List<TenantDatabase> known() {
        return List.copyOf(known.values());
    }

    Optional<TenantDatabase> known(Optional<String> tenant) {
        return Optional.ofNullable(known.get(tenant));
    }

    /** Whether there may be tenants that are not known: the last try to list them has failed, or it is too early for one. */
    boolean isListMissing() {
        return isListFailing.get() || !mayList.getAsBoolean();
    }

    /** Adds the tenants that the application lists now. Call it on a thread without a tenant. */
    List<TenantDatabase> addListed() {
        listed();
        return known();
    }

    /**
     * The same, and forgets those that are neither listed nor called any more. The database for calls without a tenant stays if it
     * could be opened; if not, it is tried again only for a call.
     */
    List<TenantDatabase> update() {
        // Read first: a list that lacks a tenant proves something only if it is younger than the call.
        List<TenantDatabase> before = known();
        Set<TenantDatabase> called =
                Set.copyOf(before.stream().filter(TenantDatabase::takeCalls).toList());
        listed().ifPresent(listed -> {
            unlisted.removeIf(database -> listed.contains(database.tenant()));
            before.stream()
                    .filter(database -> !listed.contains(database.tenant()))
                    .forEach(database -> notListed(database, called.contains(database)));
        });
        return known();
    }

    private void notListed(TenantDatabase database, boolean wasCalled) {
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

    private Optional<Set<Optional<String>>> listed() {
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
