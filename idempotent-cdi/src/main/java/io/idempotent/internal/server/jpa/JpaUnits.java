// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Finds the running persistence units of one application. No standard API lists them, and Jakarta EE 10 injects a unit
 * only into a class that names it. So this class reads the registries of Hibernate and EclipseLink, and leaves out the
 * units of other applications. Thread-safe.
 *
 * <p>Products: Hibernate 6.6 and 7.2, EclipseLink 4.0 and 5.0, Open Liberty 26.0, Quarkus 3.33. Tests: {@code SharedCacheTest},
 * {@code SharedTablesIT}.
 */
public final class JpaUnits {
    private static final String ECLIPSELINK = "org.eclipse.persistence.internal.jpa.EntityManagerFactoryProvider";
    private static final Product PROVIDER = new Product(
            "JPA provider", "a lock or job can read an old entity from the shared cache; refresh the entities there");

    private final List<ClassLoader> modules;
    private final List<Collection<?>> ofHibernate;
    private final List<Map<?, ?>> ofEclipseLink;

    /** Remembers which entries of the registries are this application's, because each lock asks for the units. */
    private final Map<Object, Boolean> isOwn = Collections.synchronizedMap(new WeakHashMap<>());

    public JpaUnits(List<ClassLoader> modules, BeanContainer container) {
        this.modules = modules;
        this.ofHibernate = Quarkus.hasHibernate()
                ? List.of(findBeans(modules.getFirst(), container))
                : HibernateFactories.readRegistries(modules).stream()
                        .<Collection<?>>map(Map::values)
                        .toList();
        this.ofEclipseLink = modules.stream()
                .flatMap(module -> Stream.concat(Stream.of(module), loadersOfProviders(module)))
                .flatMap(loader -> ServerLookup.findClass(ECLIPSELINK, loader).stream())
                .distinct()
                .flatMap(JpaUnits::readRegistry)
                .toList();
    }

    /** Quarkus does not register its factories, but has a bean for each. They exist before the application starts. */
    private static Collection<?> findBeans(ClassLoader application, BeanContainer container) {
        return ServerLookup.findClass("jakarta.persistence.EntityManagerFactory", application).stream()
                .flatMap(type -> container.getBeans(type, Any.Literal.INSTANCE).stream())
                .flatMap(bean -> getOrCreate(bean, container))
                .distinct()
                .toList();
    }

    private static <T> Stream<Object> getOrCreate(Bean<T> bean, BeanContainer container) {
        try {
            return Stream.ofNullable(
                    container.getContext(bean.getScope()).get(bean, container.createCreationalContext(bean)));
        } catch (RuntimeException deactivated) {
            return Stream.empty();
        }
    }

    /** Open Liberty hides EclipseLink from an application, but lists it as a provider. */
    private static Stream<ClassLoader> loadersOfProviders(ClassLoader module) {
        try {
            Method getter = Class.forName("jakarta.persistence.spi.PersistenceProviderResolverHolder", true, module)
                    .getMethod("getPersistenceProviderResolver");
            List<?> providers = (List<?>)
                    getter.getReturnType().getMethod("getPersistenceProviders").invoke(getter.invoke(null));
            return providers.stream().map(provider -> provider.getClass().getClassLoader());
        } catch (ReflectiveOperationException | LinkageError withoutJpa) {
            return Stream.empty();
        }
    }

    private static Stream<Map<?, ?>> readRegistry(Class<?> eclipseLink) {
        try {
            return Stream.of(
                    (Map<?, ?>) eclipseLink.getMethod("getEmSetupImpls").invoke(null));
        } catch (ReflectiveOperationException | LinkageError otherVersion) {
            PROVIDER.warnOfMissing(ECLIPSELINK + "#getEmSetupImpls");
            return Stream.empty();
        }
    }

    /** Returns the units that exist now. */
    public List<JpaUnit> find() {
        Stream<JpaUnit> hibernate = ofHibernate.stream()
                .<Object>flatMap(Collection::stream)
                .filter(HibernateFactories::isOpen)
                .filter(factory -> isOwn.computeIfAbsent(factory, any -> HibernateFactories.mayBelongTo(modules, any)))
                .map(UnitOfHibernate::new);
        Stream<JpaUnit> eclipseLink = ofEclipseLink.stream()
                .flatMap(JpaUnits::copyValues)
                .map(UnitOfEclipseLink::new)
                .filter(this::isOwn)
                .map(JpaUnit.class::cast);
        return Stream.concat(hibernate, eclipseLink).toList();
    }

    /** EclipseLink guards its registry with the map's own lock. */
    private static Stream<Object> copyValues(Map<?, ?> registry) {
        synchronized (registry) {
            return Stream.of(registry.values().toArray());
        }
    }

    private boolean isOwn(UnitOfEclipseLink unit) {
        return unit.isAlive() && isOwn.computeIfAbsent(unit.setup(), any -> hasOwnLoader(unit));
    }

    /** The unit of an EAR has the parent of a WAR's loader. A WAR without beans is known by its access to the library. */
    private boolean hasOwnLoader(UnitOfEclipseLink unit) {
        try {
            ClassLoader loader = unit.loader();
            return modules.stream()
                            .flatMap(module -> Stream.iterate(module, Objects::nonNull, ClassLoader::getParent))
                            .anyMatch(loader::equals)
                    || HibernateFactories.canLoad(loader, JpaUnits.class);
        } catch (ReflectiveOperationException otherVersion) {
            PROVIDER.warnOfMissing("PersistenceUnitInfo");
            return false;
        }
    }

    /** Makes each unit read its entities from the database again. This method never throws. */
    public void evictCaches() {
        for (JpaUnit unit : find()) {
            try {
                unit.evictCache();
            } catch (ReflectiveOperationException | RuntimeException failure) {
                PROVIDER.warnOfMissing("cache that can be evicted (" + failure + ")");
            }
        }
    }
}
