// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Finds the application's Hibernate factories. Hibernate skips the flush of a closed factory without an error, and the
 * transaction still commits.
 *
 * <p>On Quarkus the factories are beans. Elsewhere no standard API lists them, so this class reads a private field of
 * Hibernate's registry. An {@code Integrator} would be told of each factory. But it could not be loaded from the lib
 * directory of an EAR whose WAR has Hibernate, and that deployment would fail.
 *
 * <p>Products: Hibernate 6.6 and 7.2, Quarkus 3.33. Tests: {@code TransactionEndsIT}, {@code ClosedJpaIT}.
 */
public final class HibernateFactories {
    /** This class exists wherever Hibernate does. */
    public static final String MARKER = "org.hibernate.Session";

    private static final String REGISTRY = "org.hibernate.internal.SessionFactoryRegistry";
    private static final String COORDINATORS = "org.hibernate.resource.transaction.spi.TransactionCoordinatorBuilder";
    private static final Product HIBERNATE = new Product(
            "Hibernate",
            "a call that outlasts a shutdown or an undeployment can count as done without its writes, unless it calls flush()");

    private final Supplier<List<?>> factories;

    private HibernateFactories(Supplier<List<?>> factories) {
        this.factories = factories;
    }

    /**
     * Returns empty if no module can use Hibernate. If Hibernate's registry cannot be read, this method also warns.
     *
     * @param beans returns the existing instances of the beans of a type
     */
    public static Optional<HibernateFactories> of(List<ClassLoader> modules, Function<Class<?>, List<?>> beans) {
        if (Quarkus.hasHibernate()) {
            return ServerLookup.findClass("jakarta.persistence.EntityManagerFactory", modules.get(0))
                    .map(type -> new HibernateFactories(() -> beans.apply(type)));
        }
        List<Map<?, ?>> registries = readRegistries(modules);
        if (registries.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new HibernateFactories(() -> registries.stream()
                .flatMap(byId -> byId.values().stream())
                .filter(factory -> mayBelongTo(modules, factory))
                .toList()));
    }

    static List<Map<?, ?>> readRegistries(List<ClassLoader> modules) {
        return modules.stream()
                .flatMap(module -> ServerLookup.findClass(MARKER, module).stream())
                .distinct()
                .flatMap(marker -> readRegistry(marker.getClassLoader()).stream())
                .toList();
    }

    public static Optional<Map<?, ?>> readRegistry(ClassLoader hibernate) {
        try {
            Class<?> registry = Class.forName(REGISTRY, true, hibernate);
            Field factories = registry.getDeclaredField("sessionFactoryMap");
            factories.setAccessible(true);
            return Optional.of(
                    (Map<?, ?>) factories.get(registry.getField("INSTANCE").get(null)));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError otherVersion) {
            HIBERNATE.warnOfMissing(REGISTRY + "#sessionFactoryMap");
            return Optional.empty();
        }
    }

    /** Returns the application's factories that are open now. */
    public List<?> findOpen() {
        return factories.get().stream().filter(HibernateFactories::isOpen).toList();
    }

    /** Returns whether an {@code EntityManagerFactory} is open. A factory that fails to answer counts as closed. */
    public static boolean isOpen(Object factory) {
        try {
            return (Boolean) Product.call(factory, "isOpen");
        } catch (ReflectiveOperationException failure) {
            return false;
        }
    }

    /** Returns false for a resource-local unit. No JTA commit flushes it, so closing it harms no such commit. */
    public static boolean mayUseJta(Object factory) {
        // Quarkus runs its units in JTA, and a native image would not allow the following reflection.
        if (Quarkus.hasHibernate()) {
            return true;
        }
        try {
            Object services = Product.call(factory, "getServiceRegistry");
            Class<?> role =
                    Class.forName(COORDINATORS, false, factory.getClass().getClassLoader());
            Object coordinators =
                    services.getClass().getMethod("getService", Class.class).invoke(services, role);
            return (Boolean) role.getMethod("isJta").invoke(coordinators);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            return true;
        }
    }

    /**
     * Returns false if the factory has an entity class of another application, or no entity to flush. All applications on
     * a WildFly share one registry, and another application may close its factory while this one waits for its calls. One
     * common entity class proves nothing, because all applications share those of Envers and of the server's modules.
     */
    static boolean mayBelongTo(List<ClassLoader> modules, Object factory) {
        try {
            Set<?> entities = (Set<?>) Product.call(Product.call(factory, "getMetamodel"), "getEntities");
            for (Object entity : entities) {
                if (!isReachable(modules, (Class<?>) Product.call(entity, "getJavaType"))) {
                    return false;
                }
            }
            return !entities.isEmpty();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            return true;
        }
    }

    /** The modules of an EAR lack a WAR that has no beans. Such a WAR is recognized by its access to this library. */
    private static boolean isReachable(List<ClassLoader> modules, Class<?> entity) {
        return modules.stream().anyMatch(module -> canLoad(module, entity))
                || canLoad(entity.getClassLoader(), HibernateFactories.class);
    }

    static boolean canLoad(ClassLoader loader, Class<?> type) {
        return ServerLookup.findClass(type.getName(), loader).equals(Optional.of(type));
    }
}
