// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.NoSuchEJBException;
import jakarta.ejb.Remove;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

import org.jspecify.annotations.Nullable;

/**
 * Does what a server does around the calls of one instance of a session bean. {@code @Transactional} cannot stand in for
 * it, because an EJB's transaction begins before all interceptors, and the library relies on that.
 */
class EjbInterceptor {
    private final SessionBeans beans;
    private final EjbLock lock = new EjbLock();
    private volatile State state = State.INJECTING;

    private enum State {
        INJECTING,
        READY,
        REMOVED,
        DISCARDED
    }

    @Inject
    EjbInterceptor(SessionBeans beans) {
        this.beans = beans;
    }

    @PostConstruct
    void create(InvocationContext callback) throws Exception {
        SessionBean bean = beans.findByInstance(callback.getTarget());
        Singletons.startDependencies(bean, beans);
        state = State.READY;
        new EjbCall(beans, bean, callback, bean.findAttribute(PostConstruct.class)).run();
    }

    @PreDestroy
    void destroy(InvocationContext callback) throws Exception {
        if (state != State.DISCARDED) {
            SessionBean bean = beans.findByInstance(callback.getTarget());
            new EjbCall(beans, bean, callback, bean.findAttribute(PreDestroy.class)).run();
        }
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        Method method = invocation.getMethod();
        if (state == State.INJECTING) {
            // A server does not intercept a setter that injects a resource. Weld takes this call for a self-invocation.
            method.setAccessible(true);
            return method.invoke(invocation.getTarget(), invocation.getParameters());
        }
        SessionBean bean = beans.findByInstance(invocation.getTarget());
        if (!bean.isStandIn() || method.getDeclaringClass() != bean.type()) {
            beans.requireSupport(bean);
        }
        Callable<@Nullable Object> call = () -> lock.runLocked(bean, method, () -> run(bean, invocation));
        return bean.find(Asynchronous.class, method).isPresent()
                ? beans.asynchronousCalls().start(method, call)
                : call.call();
    }

    private @Nullable Object run(SessionBean bean, InvocationContext invocation) throws Exception {
        if (state != State.READY) {
            throw new NoSuchEJBException("A @Remove method or a system exception has ended this " + bean.name());
        }
        if (bean.hasAmbiguousAttribute(invocation.getMethod())) {
            throw beans.unsupported()
                    .reject(
                            invocation.getMethod() + " is inherited from a package-private class with another"
                                    + " transaction attribute, and servers differ in which one applies. Put @TransactionAttribute on the method.");
        }
        EjbCall call = new EjbCall(beans, bean, invocation, bean.findAttribute(invocation.getMethod()));
        try {
            return call.run();
        } finally {
            state = findNextState(bean, invocation.getMethod(), call.ending());
            if (bean.isPooled() && state == State.READY) {
                beans.pool().release(bean.type(), invocation.getTarget());
            }
        }
    }

    private static State findNextState(SessionBean bean, Method method, MethodEnding ending) {
        Optional<Remove> remove = bean.find(Remove.class, method).filter(any -> bean.isStateful());
        return switch (ending) {
            case NOT_CALLED -> State.READY;
            case RETURNED -> remove.isPresent() ? State.REMOVED : State.READY;
            case APPLICATION_EXCEPTION, APPLICATION_EXCEPTION_WITH_ROLLBACK ->
                remove.map(Remove::retainIfException).orElse(true) ? State.READY : State.REMOVED;
            case SYSTEM_EXCEPTION -> bean.isPooled() || bean.isStateful() ? State.DISCARDED : State.READY;
        };
    }
}
