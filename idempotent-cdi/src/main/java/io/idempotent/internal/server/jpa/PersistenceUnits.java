// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.types.XmlElement;
import org.eclipse.microprofile.config.Config;

/**
 * Finds the datasources that an application's persistence units use, in {@code persistence.xml} or in the Quarkus
 * settings.
 *
 * <p>Products: WildFly 39, Quarkus 3.33. Tests: {@code PersistenceUnitsTest}, {@code WildFlyIT.secondDatasource}.
 */
public final class PersistenceUnits {
    /** The JNDI name of the datasource that a persistence unit uses if it names none. */
    public static final String DEFAULT_DATASOURCE = "java:comp/DefaultDataSource";

    /** The remedy for a unit whose writes do not commit with the library's records. */
    public static final String USE_JTA =
            "What a unit writes with RESOURCE_LOCAL or a JDBC URL does not commit with the records, so a retry can"
                    + " write it again. Give the unit transaction-type=\"JTA\" and a jta-data-source, inject its EntityManager"
                    + " with @PersistenceContext, and replace getTransaction() by @Transactional";

    /** The parts of the property names with which the providers get connections without a datasource element. */
    private static final List<String> CONNECTION_PROPERTIES = List.of(
            "connection.provider",
            "connection_provider",
            "connection.datasource",
            "connection.url",
            "jdbc.url",
            "jtaDataSource");

    private static final Pattern QUARKUS_SETTING = Pattern.compile("quarkus\\.hibernate-orm\\.(.+\\.)?datasource");

    private PersistenceUnits() {}

    /**
     * Returns the datasource names of the persistence units, in the form that {@code idempotent.datasource} accepts.
     * The list is empty if any unit gets its connections in another way, for example from a JDBC URL, or if a
     * descriptor cannot be read.
     */
    public static List<String> datasources(List<ClassLoader> modules, Config config) {
        List<Optional<String>> declared = modules.stream()
                .flatMap(PersistenceUnitFiles::descriptors)
                .flatMap(PersistenceUnits::datasources)
                .toList();
        return declared.contains(Optional.empty())
                ? List.of()
                : Stream.concat(declared.stream().flatMap(Optional::stream), ofQuarkus(config))
                        .distinct()
                        .toList();
    }

    /**
     * Returns the JTA datasource of each unit in a {@code persistence.xml}. The value is empty for a unit without JTA,
     * for one whose datasource has no plain JNDI name, and for a descriptor that cannot be read.
     *
     * @param whenUnnamed returns the datasource of a unit that names none, given the unit's name
     */
    public static Stream<Optional<String>> jtaDatasources(
            List<ClassLoader> modules, Function<String, String> whenUnnamed) {
        return modules.stream()
                .flatMap(PersistenceUnitFiles::descriptors)
                .flatMap(descriptor -> descriptor
                        .map(readable ->
                                readable.descendants("persistence-unit").map(unit -> jtaDatasource(unit, whenUnnamed)))
                        .orElseGet(() -> Stream.of(Optional.empty())));
    }

    /** Returns whether the application has persistence units, and each is resource-local or connects by a URL. */
    public static boolean areAllOutsideJta(List<ClassLoader> modules) {
        List<XmlElement> units = readableUnits(modules).toList();
        return !units.isEmpty() && units.stream().allMatch(unit -> isResourceLocal(unit) || connectsByUrl(unit));
    }

    /** Returns how many units with different names the descriptors declare, without the resource-local ones. */
    public static long countJtaUnits(List<ClassLoader> modules) {
        return readableUnits(modules)
                .filter(unit -> !isResourceLocal(unit))
                .map(unit -> unit.attribute("name"))
                .distinct()
                .count();
    }

    private static Stream<XmlElement> readableUnits(List<ClassLoader> modules) {
        return modules.stream()
                .flatMap(PersistenceUnitFiles::descriptors)
                .flatMap(Optional::stream)
                .flatMap(descriptor -> descriptor.descendants("persistence-unit"));
    }

    private static boolean connectsByUrl(XmlElement unit) {
        return unit.texts("jta-data-source").findAny().isEmpty()
                && unit.descendants("property")
                        .flatMap(property -> property.attribute("name").stream())
                        .anyMatch(name -> name.endsWith("jdbc.url") || name.endsWith("connection.url"));
    }

    private static Optional<String> jtaDatasource(XmlElement unit, Function<String, String> whenUnnamed) {
        Optional<String> named = unit.texts("jta-data-source").findFirst();
        if (named.isEmpty()) {
            return hasOwnConnections(unit)
                    ? Optional.empty()
                    : Optional.of(whenUnnamed.apply(unit.attribute("name").orElse("")));
        }
        return named.filter(name -> !isResourceLocal(unit) && !name.contains("${"));
    }

    private static boolean isResourceLocal(XmlElement unit) {
        return unit.attribute("transaction-type").equals(Optional.of("RESOURCE_LOCAL"));
    }

    private static Stream<Optional<String>> datasources(Optional<XmlElement> descriptor) {
        return descriptor
                .map(readable -> readable.descendants("persistence-unit").map(PersistenceUnits::datasource))
                .orElseGet(() -> Stream.of(Optional.empty()));
    }

    private static Optional<String> datasource(XmlElement unit) {
        Optional<String> named =
                unit.texts("jta-data-source", "non-jta-data-source").findFirst();
        if (named.isPresent()) {
            return named.filter(name -> !name.contains("${"));
        }
        return hasOwnConnections(unit) ? Optional.empty() : Optional.of(DEFAULT_DATASOURCE);
    }

    /** A unit gets the server's default datasource only if it names neither kind of datasource. */
    private static boolean hasOwnConnections(XmlElement unit) {
        return isResourceLocal(unit)
                || unit.texts("non-jta-data-source").findAny().isPresent()
                || unit.descendants("property")
                        .flatMap(property -> property.attributes().values().stream())
                        .anyMatch(text -> text.equals("RESOURCE_LOCAL")
                                || CONNECTION_PROPERTIES.stream().anyMatch(text::contains));
    }

    private static Stream<String> ofQuarkus(Config config) {
        List<String> settings = StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                .filter(QUARKUS_SETTING.asMatchPredicate())
                .sorted()
                .toList();
        boolean usesDefault = !settings.contains("quarkus.hibernate-orm.datasource") && Quarkus.hasHibernate();
        return Stream.concat(
                usesDefault ? Stream.of("default") : Stream.empty(),
                settings.stream()
                        .flatMap(name -> config.getOptionalValue(name, String.class).stream())
                        .map(name -> name.replace("<default>", "default")));
    }
}
