// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.weld;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.PassivationCapable;

import org.jspecify.annotations.Nullable;

/**
 * Stands for a bean under one of its {@link EarlierBeanIds}. The alias's one instance is the client proxy of that bean,
 * so each call reaches the instance in the bean's own scope.
 *
 * <p>Products: Weld 5.1, WildFly 39. Tests: {@code SessionUpgradeTest}.
 */
record BeanAlias(String id, Bean<?> bean, BeanManager manager) implements Bean<Object>, PassivationCapable {
    @Override
    public Object create(CreationalContext<Object> context) {
        return manager.getReference(bean, Object.class, context);
    }

    @Override
    public void destroy(Object instance, CreationalContext<Object> context) {
        // The instance is a client proxy, or an interceptor from a session. Neither holds a resource.
    }

    @Override
    public String getId() {
        return id;
    }

    @Override
    public Class<?> getBeanClass() {
        return bean.getBeanClass();
    }

    @Override
    public Set<Type> getTypes() {
        return bean.getTypes();
    }

    @Override
    public Set<Annotation> getQualifiers() {
        return bean.getQualifiers();
    }

    @Override
    public Class<? extends Annotation> getScope() {
        return ApplicationScoped.class;
    }

    @Override
    public @Nullable String getName() {
        return null;
    }

    @Override
    public Set<Class<? extends Annotation>> getStereotypes() {
        return Set.of();
    }

    @Override
    public boolean isAlternative() {
        return false;
    }

    @Override
    public Set<InjectionPoint> getInjectionPoints() {
        return Set.of();
    }
}
