// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Deque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;

import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.context.spi.Context;
import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;

import org.jspecify.annotations.Nullable;

/**
 * Gives each call of a stateless bean an instance that no other call is using. The bean's proxy takes the instance from
 * this context, and {@link EjbInterceptor} returns it. It is thread-safe.
 */
final class StatelessPool implements Context {
    private final Map<Class<?>, Deque<Object>> idle = new ConcurrentHashMap<>();
    private final Queue<Runnable> destructors = new ConcurrentLinkedQueue<>();

    @NormalScope
    @Retention(RetentionPolicy.RUNTIME)
    @interface Pooled {}

    @Override
    public Class<? extends Annotation> getScope() {
        return Pooled.class;
    }

    @Override
    public boolean isActive() {
        return true;
    }

    @Override
    public <T> T get(Contextual<T> bean, CreationalContext<T> creation) {
        T pooled = get(bean);
        if (pooled != null) {
            return pooled;
        }
        T created = bean.create(creation);
        destructors.add(() -> bean.destroy(created, creation));
        return created;
    }

    @Override
    @SuppressWarnings("unchecked") // The instances are stored under the class of their bean.
    public <T> @Nullable T get(Contextual<T> bean) {
        return (T) findIdle(((Bean<T>) bean).getBeanClass()).poll();
    }

    void release(Class<?> beanClass, Object instance) {
        findIdle(beanClass).push(instance);
    }

    private Deque<Object> findIdle(Class<?> beanClass) {
        return idle.computeIfAbsent(beanClass, any -> new ConcurrentLinkedDeque<>());
    }

    void destroyAll() {
        idle.clear();
        destructors.forEach(Runnable::run);
    }
}
