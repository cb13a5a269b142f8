// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.spi.Context;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.InvalidOperationException;
import io.idempotent.internal.cdi.runtime.CarriedCaller;

/**
 * Finds the caller of a new task for the two context providers. They are no beans, and a server calls them on any
 * thread, also before its container has started and after it has stopped.
 */
final class TaskCallers {
    /** The name by which an application can clear this context for an executor. */
    static final String CONTEXT_TYPE = "Idempotent-Caller";

    /** This method of CDI 4.1 finds an inactive scope without the cost of an exception. */
    private static final Optional<Method> GET_CONTEXTS = Stream.of(BeanContainer.class.getMethods())
            .filter(method -> method.getName().equals("getContexts"))
            .findAny();

    private static final AtomicBoolean HAS_SENDERS = new AtomicBoolean();

    private TaskCallers() {}

    /** Notes that JAX-RS serves requests. Until then, reactive code pays nothing for its context. */
    static void expectSenders() {
        if (!HAS_SENDERS.get()) {
            HAS_SENDERS.set(true);
        }
    }

    /** Returns the caller for a task of Jakarta Concurrency. */
    static CarriedCaller ofTask() {
        try {
            return findBridge().callerOfTask();
        } catch (InvalidOperationException resolverHasRolledBack) {
            throw resolverHasRolledBack;
        } catch (RuntimeException noContainer) {
            return CarriedCaller.current();
        }
    }

    /** Returns the caller for MicroProfile Context Propagation, which asks at each operator of reactive code. */
    static CarriedCaller ofStep() {
        try {
            return HAS_SENDERS.get() && mayHaveRequestScope()
                    ? findBridge().callerOfStep().orElseGet(CarriedCaller::current)
                    : CarriedCaller.current();
        } catch (ReflectiveOperationException | RuntimeException noRequest) {
            return CarriedCaller.current();
        }
    }

    private static boolean mayHaveRequestScope() throws ReflectiveOperationException {
        if (GET_CONTEXTS.isEmpty()) {
            return true;
        }
        Object contexts = GET_CONTEXTS.get().invoke(CDI.current().getBeanContainer(), RequestScoped.class);
        return ((Collection<?>) contexts).stream().anyMatch(context -> ((Context) context).isActive());
    }

    private static HttpBridge findBridge() {
        return CDI.current().select(HttpBridge.class).get();
    }
}
