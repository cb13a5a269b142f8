// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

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

    private static final Pattern XML_COMMENT = Pattern.compile("(?s)<!--.*?-->");

    /** Matches a multi-tenancy property in {@code persistence.xml}, or a multi-tenancy element in a mapping file. */
    private static final Pattern IN_XML =
            Pattern.compile("hibernate\\.(tenant_identifier_resolver|multi_tenant_connection_provider)"
                    + "|hibernate\\.multi_tenant\\.\\w+|eclipselink\\.(tenant-id|multitenant\\.[\\w-]+)"
                    + "|(?<=<)(multitenant|tenant-id)(?=[\\s/>])(?![^>]*enabled=.false)");

    private MultiTenantJpa() {}

    static void checkNames(ClassLoader application) {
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
                .or(() -> PersistenceUnitFiles.find(application, MultiTenantJpa::findInFile));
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

    private static Optional<String> findInFile(String name, String content) {
        Optional<String> sign = name.endsWith(".class") ? findInClassFile(content) : findInXml(content);
        return sign.map(found -> found + " in " + name);
    }

    private static Optional<String> findInClassFile(String content) {
        return ANNOTATIONS.stream()
                .filter(annotation -> content.contains("L" + annotation.replace('.', '/') + ";"))
                .map(annotation -> "@" + annotation)
                .findFirst();
    }

    private static Optional<String> findInXml(String content) {
        String withoutComments = XML_COMMENT.matcher(content).replaceAll("");
        return IN_XML.matcher(withoutComments).results().map(MatchResult::group).findFirst();
    }
}
