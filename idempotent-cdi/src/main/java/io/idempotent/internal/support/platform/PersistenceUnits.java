// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;

/**
 * Finds the datasources that an application's persistence units use, in {@code persistence.xml} or in the Quarkus
 * settings.
 *
 * <p>Products: WildFly 39, Quarkus 3.33. Tests: {@code StartupReportTest}, {@code WildFlyIT.secondDatasource}.
 */
public final class PersistenceUnits {
    /** The JNDI name of the datasource that a persistence unit uses if it names none. */
    public static final String DEFAULT_DATASOURCE = "java:comp/DefaultDataSource";

    private static final Pattern UNIT = Pattern.compile("(?s)<persistence-unit\\b(?:[^>]*/>|.*?</persistence-unit>)");
    private static final Pattern DATASOURCE = Pattern.compile("<(?:non-)?jta-data-source>\\s*([^<\\s]+)");
    private static final Pattern OWN_CONNECTIONS =
            Pattern.compile("RESOURCE_LOCAL|connection[._](provider|datasource|url)|jdbc\\.url|jtaDataSource");
    private static final Pattern QUARKUS_SETTING = Pattern.compile("quarkus\\.hibernate-orm\\.(.+\\.)?datasource");

    private PersistenceUnits() {}

    /**
     * Returns the datasource names of the persistence units, in the form that {@code idempotent.datasource} accepts.
     * The list is empty if any unit gets its connections in another way, for example from a JDBC URL.
     */
    public static List<String> datasources(List<ClassLoader> modules, Config config) {
        List<Optional<String>> declared = modules.stream()
                .flatMap(PersistenceUnitFiles::descriptors)
                .flatMap(xml ->
                        UNIT.matcher(xml.replaceAll("(?s)<!--.*?-->", "")).results())
                .map(unit -> datasource(unit.group()))
                .toList();
        return declared.contains(Optional.empty())
                ? List.of()
                : Stream.concat(declared.stream().flatMap(Optional::stream), ofQuarkus(config))
                        .distinct()
                        .toList();
    }

    private static Optional<String> datasource(String unit) {
        Matcher named = DATASOURCE.matcher(unit);
        if (named.find()) {
            return Optional.of(named.group(1)).filter(name -> !name.contains("${"));
        }
        return OWN_CONNECTIONS.matcher(unit).find() ? Optional.empty() : Optional.of(DEFAULT_DATASOURCE);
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
