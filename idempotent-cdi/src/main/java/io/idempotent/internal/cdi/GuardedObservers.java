// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessSyntheticObserverMethod;

import io.idempotent.spi.Binding;

/**
 * Keeps guarded observers intercepted. Weld takes an event for a call on {@code this} while a method of the observer's own bean is
 * at work, unless a client proxy lies in between. So each event passes the client proxy of {@link IdempotencyRuntime} first. ArC
 * loads no portable extension, and intercepts such events anyway.
 */
public class GuardedObservers implements Extension {
    /** For the container. */
    public GuardedObservers() {
        // Nothing to keep.
    }

    <T> void reroute(@Observes ProcessObserverMethod<T, ?> found, BeanManager beans) {
        ObserverMethod<T> observer = found.getObserverMethod();
        // Observers that extensions add have no method.
        AnnotatedMethod<?> method = found instanceof ProcessSyntheticObserverMethod ? null : found.getAnnotatedMethod();
        if (method != null
                && !observer.isAsync()
                && Binding.find(method.getJavaMember(), observer.getBeanClass()).isPresent()) {
            // Not configureObserverMethod, which wraps the observer's exceptions.
            found.setObserverMethod(new Rerouted<>(observer, beans));
        }
    }

    /** The same observer in all but the way of its events. */
    private record Rerouted<T>(ObserverMethod<T> observer, BeanManager beans) implements ObserverMethod<T> {
        @Override
        public void notify(EventContext<T> event) {
            beans.createInstance().select(IdempotencyRuntime.class).get().deliver(observer, event);
        }

        @Override
        public Class<?> getBeanClass() {
            return observer.getBeanClass();
        }

        @Override
        public Bean<?> getDeclaringBean() {
            return observer.getDeclaringBean();
        }

        @Override
        public Type getObservedType() {
            return observer.getObservedType();
        }

        @Override
        public Set<Annotation> getObservedQualifiers() {
            return observer.getObservedQualifiers();
        }

        @Override
        public Reception getReception() {
            return observer.getReception();
        }

        @Override
        public TransactionPhase getTransactionPhase() {
            return observer.getTransactionPhase();
        }

        @Override
        public int getPriority() {
            return observer.getPriority();
        }
    }
}
