// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Temporarily associates a Payara component, such as a servlet or an EJB, with another transaction. During that time,
 * the server does not see the connections that the component had already opened. {@link #close} undoes both changes.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Tests: {@code ServerGuaranteeIT}, {@code PayaraMicroIT}.
 */
public final class PayaraScope {
    private final PayaraApi api;
    private final Object component;
    private final @Nullable Object transaction;
    private final @Nullable Object handler;
    private final List<Object> ofCaller;

    /**
     * The connections that were opened since this {@code PayaraScope} was created. The server removes a connection from
     * this list when the connection is closed. A connection that the servlet or EJB had opened earlier is not in this
     * list, so it is removed from that component's original list, {@code ofCaller}, instead.
     */
    private final List<Object> opened = new ArrayList<>() {
        @Override
        public boolean remove(@Nullable Object closed) {
            return super.remove(closed) || ofCaller.remove(closed);
        }
    };

    /**
     * The server copies the component for each task that it hands to an executor, and the copy asks this scope for its
     * connections, too. Each thread then needs its own list, or its transaction would enlist the connections of another.
     */
    private final ThreadLocal<List<Object>> ofCopies = ThreadLocal.withInitial(ArrayList::new);

    /** The thread that runs the component, until the scope is closed. */
    private volatile @Nullable Thread owner = Thread.currentThread();

    public PayaraScope(PayaraApi api, Object component, @Nullable Object present) {
        this.api = api;
        this.component = component;
        this.transaction = api.transaction.get(component);
        this.handler = api.handler.get(component);
        this.ofCaller = api.connections(component);
        api.handler.set(component, api.handlerOf(this::connectionsOfThread));
        api.transaction.set(component, present);
    }

    private List<Object> connectionsOfThread() {
        return Thread.currentThread().equals(owner) ? opened : ofCopies.get();
    }

    /**
     * Restores the component's transaction and connection list. Connections that were opened inside the scope and are
     * still open are added to that list.
     */
    public void close() {
        owner = null;
        opened.forEach(ofCaller::add);
        api.handler.set(component, handler);
        api.transaction.set(component, transaction);
    }
}
