// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.persistence.Converter;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.MappedSuperclass;

import org.w3c.dom.Element;

/**
 * A unit of a {@code persistence.xml}.
 *
 * @param xml its element
 * @param root the URL of the folder or jar that contains the file
 */
record UnitDescriptor(Element xml, URI root) {
    private static final String FILE = "META-INF/persistence.xml";
    private static final List<Class<? extends Annotation>> MANAGED =
            List.of(Entity.class, Embeddable.class, MappedSuperclass.class, Converter.class);

    static final String SCHEMA_ACTION = "jakarta.persistence.schema-generation.database.action";

    /** Returns the units by name. One in the test's resources hides the application's. */
    static Map<String, UnitDescriptor> all() {
        Map<String, UnitDescriptor> units = new TreeMap<>();
        Thread.currentThread()
                .getContextClassLoader()
                .resources(FILE)
                .flatMap(UnitDescriptor::read)
                .forEach(unit -> units.putIfAbsent(unit.name(), unit));
        return units;
    }

    private static Stream<UnitDescriptor> read(URL file) {
        URI root = URI.create(file.toString().replaceFirst("^jar:", "").replaceFirst("!?/" + FILE + "$", ""));
        return XmlFiles.parse(file).stream()
                .flatMap(xml -> XmlFiles.elements(xml, "persistence-unit"))
                .map(unit -> new UnitDescriptor(unit, root));
    }

    String name() {
        return xml.getAttribute("name");
    }

    /** Returns whether the unit joins JTA transactions, which is a server's default but not a provider's. */
    boolean isJta() {
        return !xml.getAttribute("transaction-type").equals("RESOURCE_LOCAL");
    }

    Map<String, String> properties() {
        Map<String, String> properties = new HashMap<>();
        XmlFiles.elements(xml, "property")
                .forEach(each -> properties.put(each.getAttribute("name"), each.getAttribute("value")));
        return properties;
    }

    /** Returns whether this property of the unit asks for schema generation, perhaps with scripts. */
    boolean asksToCreate(String property) {
        return properties().getOrDefault(property, "").contains("create");
    }

    List<String> texts(String element) {
        return XmlFiles.texts(xml, element).toList();
    }

    /** Returns the entities, converters and other managed classes that a server would add to the listed ones. */
    List<Class<?>> unlistedClasses() {
        List<String> listed = texts("class");
        boolean excludesUnlisted = texts("exclude-unlisted-classes").stream().anyMatch(value -> !value.equals("false"));
        return Stream.concat(excludesUnlisted ? Stream.empty() : Stream.of(root), findJarFiles())
                .flatMap(ProjectClasses::in)
                .filter(type -> isManaged(type) && !listed.contains(type.getName()))
                .distinct()
                .toList();
    }

    /** The path of a {@code <jar-file>} is usually valid only within the packaged application. */
    List<Path> findMissingJars() {
        return findJarFiles()
                .filter(jar -> "file".equals(jar.getScheme()))
                .map(Path::of)
                .filter(Files::notExists)
                .toList();
    }

    /** In a test, the other module is a jar on the class path, perhaps with a version in its name, or else a folder. */
    Stream<Class<?>> findClassesOfMissingJars() {
        return findMissingJars().stream()
                .flatMap(missing -> {
                    String name = Pattern.quote(missing.getFileName().toString().replaceFirst("\\.jar$", ""));
                    return ProjectClasses.jars()
                            .filter(jar -> jar.getPath().matches(".*/" + name + "(-\\d[^/]*)?\\.jar"))
                            .findFirst()
                            .map(ProjectClasses::in)
                            .orElseGet(() -> ProjectClasses.all().stream());
                })
                .filter(UnitDescriptor::isManaged);
    }

    private Stream<URI> findJarFiles() {
        return texts("jar-file").stream().map(jar -> root.resolve(jar.replace(" ", "%20")));
    }

    private static boolean isManaged(Class<?> type) {
        return MANAGED.stream().anyMatch(type::isAnnotationPresent);
    }
}
