// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.types.XmlElement;
import org.eclipse.microprofile.config.Config;

/**
 * Detects whether a persistence unit is multi-tenant. JPA has no standard for that, so this class looks for each
 * provider's settings, beans and annotations. It starts no provider and loads no entity class.
 *
 * <p>Products: Hibernate 6.6 and 7.2, EclipseLink 4.0, Quarkus 3.33. Tests: {@code MultiTenantUnitsTest},
 * {@code WildFlyIT.tenantsWithoutResolver}.
 */
public final class MultiTenantJpa {
    private static final Pattern QUARKUS_SETTING = Pattern.compile("quarkus\\.hibernate-orm\\.(.+\\.)?multitenant");

    private static final String QUARKUS_RESOLVER = "io.quarkus.hibernate.orm.runtime.tenant.TenantResolver";
    private static final String RESOLVER = "org.hibernate.context.spi.CurrentTenantIdentifierResolver";
    private static final String CONNECTIONS = "org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider";
    private static final String TENANT_ID = "org.hibernate.annotations.TenantId";

    private static final Set<String> BEANS = Set.of(QUARKUS_RESOLVER, RESOLVER, CONNECTIONS);

    private static final List<String> ANNOTATIONS =
            List.of(TENANT_ID, "org.eclipse.persistence.annotations.Multitenant");

    /** The beginnings of the names of the multi-tenancy properties in {@code persistence.xml}. */
    private static final List<String> PROPERTIES = List.of(
            "hibernate.tenant_identifier_resolver",
            "hibernate.multi_tenant_connection_provider",
            "hibernate.multi_tenant.",
            "eclipselink.tenant-id",
            "eclipselink.multitenant.");

    private MultiTenantJpa() {}

    public static void checkNames(ClassLoader application) {
        String consequence = "tenants that share their keys may get no warning 262";
        new Product("Hibernate", consequence)
                .expect(application, HibernateFactories.MARKER, List.of(RESOLVER, CONNECTIONS, TENANT_ID));
        new Product("Quarkus", consequence).expect(application, Quarkus.HIBERNATE_EXTENSION, List.of(QUARKUS_RESOLVER));
    }

    /**
     * Returns the first evidence of multi-tenancy in the settings, the beans or the persistence units.
     *
     * @param beanTypes the types of all beans
     * @param application the class loader that finds the persistence units
     * @return a description of the evidence, for use in a message; empty if there is none
     */
    public static Optional<String> sign(Config config, Stream<Type> beanTypes, ClassLoader application) {
        return findInSettings(config)
                .or(() -> findInBeans(beanTypes))
                .or(() -> new PersistenceUnitFiles(
                                application, MultiTenantJpa::findInClassFile, MultiTenantJpa::findInXml)
                        .findFirst());
    }

    private static Optional<String> findInSettings(Config config) {
        return StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                .filter(QUARKUS_SETTING.asMatchPredicate())
                .filter(name -> !config.getOptionalValue(name, String.class)
                        .orElse("none")
                        .strip()
                        .equalsIgnoreCase("none"))
                .findFirst();
    }

    private static Optional<String> findInBeans(Stream<Type> types) {
        return types.map(type -> type instanceof ParameterizedType generic ? generic.getRawType() : type)
                .map(Type::getTypeName)
                .filter(BEANS::contains)
                .map(type -> "a bean of type " + type)
                .findFirst();
    }

    private static Optional<String> findInClassFile(byte[] file) {
        String content = new String(file, StandardCharsets.ISO_8859_1);
        return ANNOTATIONS.stream()
                .filter(annotation -> content.contains("L" + annotation.replace('.', '/') + ";"))
                .map(annotation -> "@" + annotation)
                .findFirst();
    }

    private static Optional<String> findInXml(XmlElement file) {
        Stream<String> properties = file.descendants("property")
                .flatMap(property -> property.attribute("name").stream())
                .filter(name -> PROPERTIES.stream().anyMatch(name::startsWith));
        Stream<String> mappings = file.descendants("multitenant", "tenant-id")
                .filter(mapping -> !mapping.attribute("enabled").equals(Optional.of("false")))
                .map(XmlElement::name);
        return Stream.concat(properties, mappings).findFirst();
    }
}
