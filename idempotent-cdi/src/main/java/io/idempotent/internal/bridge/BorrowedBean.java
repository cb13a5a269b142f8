// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.Set;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.util.TypeLiteral;

import io.idempotent.internal.server.quarkus.Quarkus;
import org.jspecify.annotations.Nullable;

/**
 * A bean that is looked up for one use. Closing it destroys the dependent objects that the lookup has created, and
 * nothing else.
 *
 * <p>An {@code Instance} cannot do that. It retains each dependent bean until {@code destroy} is called. But if a
 * dependent producer has returned the client proxy of another bean, {@code destroy} destroys that other bean, which the
 * application is still using.
 */
public final class BorrowedBean<T> implements AutoCloseable {
    private static final Type INSTANCE = new TypeLiteral<Instance<Object>>() {}.getType();

    private final T reference;
    private final CreationalContext<T> dependents;

    /** Borrows the one bean that {@code selection} resolves to. */
    public BorrowedBean(BeanContainer container, Class<T> type, Instance<T> selection) {
        Bean<T> bean = selection.getHandle().getBean();
        this.dependents = container.createCreationalContext(bean);
        // A dependent bean may inject its InjectionPoint, which would be null with getReference.
        Object found = container instanceof BeanManager manager
                ? inject(manager, type, bean.getQualifiers(), dependents)
                : container.getReference(bean, type, dependents);
        this.reference = type.cast(found);
    }

    @SuppressWarnings("unchecked") // The cast is to the type of the injection point.
    private static Object inject(
            BeanManager manager, Class<?> type, Set<Annotation> qualifiers, CreationalContext<?> owner) {
        if (!Quarkus.isArc(owner)) {
            return manager.getInjectableReference(new Lookup(type, qualifiers), owner);
        }
        // On Quarkus, only an Instance hides the beans that @LookupIfProperty has switched off. This Instance belongs
        // to the owner, so releasing the owner destroys a dependent bean.
        Instance<Object> beans =
                (Instance<Object>) manager.getInjectableReference(new Lookup(INSTANCE, Set.of()), owner);
        return beans.select(type, qualifiers.toArray(Annotation[]::new)).get();
    }

    public T get() {
        return reference;
    }

    @Override
    public void close() {
        dependents.release();
    }

    /** Describes a lookup that belongs to no bean, like one through {@code CDI.current()}. */
    private record Lookup(Type type, Set<Annotation> qualifiers) implements InjectionPoint {
        @Override
        public Type getType() {
            return type;
        }

        @Override
        public Set<Annotation> getQualifiers() {
            return qualifiers;
        }

        @Override
        public @Nullable Bean<?> getBean() {
            return null;
        }

        @Override
        public @Nullable Member getMember() {
            return null;
        }

        @Override
        public @Nullable Annotated getAnnotated() {
            return null;
        }

        @Override
        public boolean isDelegate() {
            return false;
        }

        @Override
        public boolean isTransient() {
            return false;
        }
    }
}
