// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.util.concurrent.Callable;

/**
 * Restores the tenant that added a message, for its {@link OutboxHandler}. An application that has a
 * {@link io.idempotent.spi.TenantResolver} must provide this as a CDI bean, too; one class may be both.
 *
 * @since 3.0.0
 */
public interface TenantSwitch {
    /**
     * Runs a task on the calling thread, which has an active request context. While the task runs, the
     * {@code TenantResolver} must return this tenant. Restore the thread's previous tenant afterwards.
     *
     * @param tenant the tenant's name
     * @param task the task to run
     * @param <T> the type of the result
     * @return what the task returned
     * @throws Exception what the task threw
     */
    <T> T callAs(String tenant, Callable<T> task) throws Exception;
}
