// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.idempotent.internal.store.sql.Route;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;

/** Asks the application for its tenants, and switches a thread to one of them. Thread-safe. */
public final class TenantContext {
    private static final Problem NOT_SWITCHED = new Problem(
            Message.TENANT_NOT_SWITCHED,
            TenantDatabases.class.getName(),
            "within callAs, the TenantResolver does not return the tenant that was asked for, so the work did not run. Let the"
                    + " resolver and the datasource both read what callAs sets");

    private final TenantDatabases databases;
    private final TenantResolver resolver;
    private final RequestScope requests;

    /** Runs work with an active request context, which the application's beans may need. */
    public interface RequestScope {
        <T> T call(Callable<T> work) throws Exception;
    }

    public TenantContext(TenantDatabases databases, TenantResolver resolver, RequestScope requests) {
        this.databases = databases;
        this.resolver = resolver;
        this.requests = requests;
    }

    /** Describes a tenant for log messages, with control characters replaced. */
    public static String describe(Optional<String> tenant) {
        return tenant.map(name -> "tenant '" + name.replaceAll("\\p{Cntrl}", " ") + "'")
                .orElse("calls without a tenant");
    }

    /** Returns the tenant of the current call, as the application's {@link TenantResolver} reports it. */
    Optional<String> current() {
        return resolver.tenant();
    }

    List<String> names() throws Exception {
        return requests.call(() -> List.copyOf(databases.tenants()));
    }

    /**
     * Runs a task with the thread switched to a tenant. If the thread already has that tenant, as it does during the
     * tenant's own call, the task runs directly.
     *
     * @param tenant the tenant, or empty for the database that the datasource selects without a tenant
     */
    public <T> T callAs(Optional<String> tenant, Callable<T> task) throws Exception {
        if (ofThisThread().equals(tenant)) {
            return task.call();
        }
        String name = tenant.orElseThrow(() ->
                new IllegalStateException("A thread with a tenant cannot reach the records of calls without a tenant"));
        return requests.call(() -> databases.callAs(name, () -> {
            if (!current().equals(tenant)) {
                throw new IllegalStateException(NOT_SWITCHED.toString());
            }
            return task.call();
        }));
    }

    private Optional<String> ofThisThread() {
        try {
            return current();
        } catch (RuntimeException outsideOfARequest) {
            return Optional.empty();
        }
    }

    /**
     * Returns a {@link Route} that lets any thread reach a tenant's database, by switching the thread to that tenant.
     */
    Route routeTo(Optional<String> tenant) {
        return Route.through(new Route.Switch() {
            @Override
            public <T> T call(Callable<T> task) throws Exception {
                return callAs(tenant, task);
            }
        });
    }
}
