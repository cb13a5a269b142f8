// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.spi.TenantResolver;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a call's code runs under the same tenant that its key is scoped to. Otherwise one tenant's call could
 * count as a duplicate of another tenant's call. The check allows code to clear its tenant when it is done.
 * Thread-safe.
 */
public final class TenantCheck {

    private final Optional<TenantResolver> resolver;
    private final DefaultTenant defaultTenant;

    /**
     * Creates the check.
     *
     * @param inRequestContext wraps a call of the resolver, so that the call runs in a CDI request context
     */
    public TenantCheck(Optional<TenantResolver> resolver, UnaryOperator<Callable<Optional<String>>> inRequestContext) {
        this.resolver = resolver;
        this.defaultTenant = new DefaultTenant(inRequestContext.apply(this::current));
    }

    /**
     * Returns the tenant of the calling thread. An exception counts as no tenant, since many resolvers throw if none is
     * set.
     */
    public Optional<String> current() {
        try {
            return resolver.flatMap(TenantResolver::tenant);
        } catch (RuntimeException none) {
            return Optional.empty();
        }
    }

    /**
     * Runs a method, and checks the tenant before and after it. If the method sets another tenant itself, only a
     * transaction can still undo its work. Without one, a rejection would let a retry repeat that work.
     */
    @Nullable
    public Object around(Call call, Callable<@Nullable Object> method) throws Exception {
        Optional<String> before = current();
        before.ifPresent(tenant -> requireSame(call, Set.of(tenant)));
        Object result = method.call();
        Optional<String> after = current();
        if (after.isPresent()
                && !after.equals(before)
                && !after.equals(call.origin().tenant())
                && !after.equals(whenCleared(call))) {
            Operation operation = call.operation();
            if (operation.transaction().isTransactional() && !operation.isAsync()) {
                operation.warnings().reject(Message.KEY_WITHOUT_TENANT, describeMissingTenant(operation));
            }
            operation.warnings().once(Message.KEY_WITHOUT_TENANT, describeMissingTenant(operation));
        }
        return result;
    }

    /**
     * Runs an item of a batch, and rejects it if its code has switched to another tenant. It is not too late for that,
     * because the batch's transaction can still be rolled back.
     */
    public <E> void runItem(Call call, ItemAction<E> work, E item) throws Exception {
        current().ifPresent(defaultTenant::learn);
        work.run(item);
        if (!current().equals(whenCleared(call))) {
            requireSame(call);
        }
    }

    /**
     * Returns the tenant that the {@code TenantResolver} reports after code has cleared the thread's tenant, which is
     * the resolver's default. Returns empty if the call's key has no tenant. In that case the resolver has no default,
     * or the key would have got that default as its tenant.
     */
    private Optional<String> whenCleared(Call call) {
        return call.origin().tenant().flatMap(any -> defaultTenant.get());
    }

    /**
     * Rejects a call whose key has a tenant although the thread has none. This can happen because the library starts an
     * asynchronous method later than it was called. An operation that needs no tenant can suppress the message.
     */
    public void checkStillSet(Call call) {
        if (call.origin().tenant().isEmpty() || current().isPresent()) {
            return;
        }
        String remedy =
                " Subscribe to a Uni while the tenant is set. On an event loop, hold the tenant in a @RequestScoped bean";
        call.operation()
                .warnings()
                .reject(
                        Message.OTHER_TENANT,
                        "the call is rejected, because it would run without the tenant that its key has." + remedy);
    }

    public void requireSame(Call call) {
        current().ifPresent(tenant -> requireSame(call, Set.of(tenant)));
    }

    /**
     * Checks the tenants under which the call's code runs against the tenant in the call's key. Rejects the call if
     * there are several such tenants, or if the key lacks the only one.
     */
    public void requireSame(Call call, Set<String> tenants) {
        Optional<String> ofKey = call.origin().tenant();
        if (tenants.size() > 1 || (!tenants.isEmpty() && ofKey.isPresent() && !tenants.contains(ofKey.get()))) {
            reject(call.operation());
        } else if (!tenants.isEmpty() && ofKey.isEmpty()) {
            call.operation().warnings().reject(Message.KEY_WITHOUT_TENANT, describeMissingTenant(call.operation()));
        }
    }

    private static void reject(Operation operation) {
        String text = "the call is rejected, because it runs as another tenant than its key has. " + remedy(operation);
        operation.warnings().reject(Message.OTHER_TENANT, text);
    }

    private static String describeMissingTenant(Operation operation) {
        return "a call has a tenant that its key lacks, so equal keys of two tenants count as duplicates. "
                + remedy(operation) + Problem.HIDES_RECORDS;
    }

    private static String remedy(Operation operation) {
        return operation.definition().isForRequests()
                ? "Set the tenant in a request filter, which runs before the key is read"
                : "Set the tenant before the call, or in an interceptor with"
                        + " @Priority(Interceptor.Priority.PLATFORM_BEFORE). Run a batch for each tenant, and subscribe to"
                        + " a Uni as the tenant that called its method";
    }
}
