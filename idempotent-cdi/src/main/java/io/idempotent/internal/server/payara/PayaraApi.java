// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Gives reflective access to the public API with which Payara and GlassFish track the running component, such as a
 * servlet or an EJB. The constructor looks up all methods, so it fails at once if one is missing.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Test: {@code ServerGuaranteeIT}.
 */
public final class PayaraApi {
    /**
     * The server's internal transaction manager. Unlike the manager in JNDI, it does not change the current component
     * when it suspends or resumes a transaction.
     */
    public final Object manager;

    /**
     * Gets and sets the transaction in which the server enlists the connections of a component, such as a servlet or an
     * EJB.
     */
    public final Property transaction;

    /**
     * Gets and sets the server's object that decides whether a component, such as a servlet or an EJB, may use
     * {@code UserTransaction}.
     */
    public final Property permission;

    /**
     * Gets and sets the server's object that lists the open connections of a component, such as a servlet or an EJB.
     */
    final Property handler;

    private final Object invocations;
    private final Method current;
    private final Method kind;
    private final Method instance;
    private final Method connections;
    private final Method enlist;
    private final Method removeList;

    public PayaraApi(ClassLoader server) throws ReflectiveOperationException {
        Method service = server.loadClass("org.glassfish.internal.api.Globals").getMethod("get", Class.class);
        Class<?> ofInvocations = server.loadClass("org.glassfish.api.invocation.InvocationManager");
        Class<?> ofManager = server.loadClass("com.sun.enterprise.transaction.api.JavaEETransactionManager");
        invocations = Objects.requireNonNull(service.invoke(null, ofInvocations));
        manager = Objects.requireNonNull(service.invoke(null, ofManager));
        current = ofInvocations.getMethod("getCurrentInvocation");
        Class<?> component = current.getReturnType();
        transaction = Property.of(component, "Transaction");
        permission = Property.of(component, "TransactionOperationsManager");
        handler = Property.of(component, "ResourceHandler");
        kind = component.getMethod("getInvocationType");
        instance = component.getMethod("getInstance");
        connections = ofManager.getMethod("getResourceList", Object.class, component);
        enlist = ofManager.getMethod("enlistComponentResources");
        removeList = ofManager.getMethod("componentDestroyed", Object.class, component);
    }

    /** A getter and setter of the server's {@code ComponentInvocation}. */
    public record Property(Method getter, Method setter) {
        static Property of(Class<?> type, String name) throws NoSuchMethodException {
            Method getter = type.getMethod("get" + name);
            return new Property(getter, type.getMethod("set" + name, getter.getReturnType()));
        }

        public @Nullable Object get(Object component) {
            return call(getter, component);
        }

        public void set(Object component, @Nullable Object value) {
            call(setter, component, value);
        }
    }

    public @Nullable Object currentComponent() {
        return call(current, invocations);
    }

    public boolean isServlet(Object component) {
        return "SERVLET_INVOCATION".equals(String.valueOf(call(kind, component)));
    }

    /**
     * Associates the current component with the thread's transaction, and enlists the component's open connections in
     * that transaction.
     */
    public void enlistCurrentComponent() {
        call(enlist, manager);
    }

    @SuppressWarnings("unchecked") // The cast is safe, as the elements are only moved between lists, and never read.
    public List<Object> connections(Object component) {
        return (List<Object>) Objects.requireNonNull(call(connections, manager, call(instance, component), component));
    }

    /** Makes the server forget the component's list of open connections, and close the connections in that list. */
    void removeConnectionList(Object component) {
        call(removeList, manager, call(instance, component), component);
    }

    /**
     * Returns a value for {@link #handler} that makes the server ask the supplier for the component's open connections.
     */
    Object handlerOf(Supplier<List<Object>> open) {
        Class<?> type = handler.getter().getReturnType();
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        method.getDeclaringClass() == Object.class ? method.invoke(this, arguments) : open.get());
    }

    private static @Nullable Object call(Method method, Object target, @Nullable Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("The server's " + method.getName() + "() failed", failure);
        }
    }
}
