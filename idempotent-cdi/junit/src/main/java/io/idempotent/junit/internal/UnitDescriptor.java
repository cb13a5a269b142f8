// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.net.URI;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import jakarta.persistence.Converter;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.MappedSuperclass;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * A unit of a {@code persistence.xml}.
 *
 * @param name its name
 * @param isJta whether it joins JTA transactions, which is a server's default but not Hibernate's
 * @param createsTables whether it asks for schema generation itself, perhaps with scripts
 * @param listed the names of the classes that it lists
 * @param scanned the URLs of the folders and jars whose entities belong to it without being listed
 */
record UnitDescriptor(String name, boolean isJta, boolean createsTables, List<String> listed, List<URI> scanned) {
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
                .flatMap(file -> elements(parse(file), "persistence-unit").map(unit -> of(unit, file)))
                .forEach(unit -> units.putIfAbsent(unit.name(), unit));
        return units;
    }

    private static UnitDescriptor of(Element unit, URL file) {
        return new UnitDescriptor(
                unit.getAttribute("name"),
                !unit.getAttribute("transaction-type").equals("RESOURCE_LOCAL"),
                elements(unit, "property")
                        .filter(property ->
                                Set.of(SCHEMA_ACTION, "hibernate.hbm2ddl.auto").contains(property.getAttribute("name")))
                        .anyMatch(property -> property.getAttribute("value").contains("create")),
                texts(unit, "class").toList(),
                scanned(unit, file));
    }

    /** Returns the unit's root unless it excludes unlisted classes, and its jar files, which are beside the root. */
    private static List<URI> scanned(Element unit, URL file) {
        String root = file.toString().replaceFirst("^jar:", "").replaceFirst("!?/" + FILE + "$", "");
        boolean excludesUnlisted = texts(unit, "exclude-unlisted-classes").anyMatch(value -> !value.equals("false"));
        return Stream.concat(
                        excludesUnlisted ? Stream.empty() : Stream.of(URI.create(root)),
                        texts(unit, "jar-file").map(jar -> URI.create(root).resolve(jar.replace(" ", "%20"))))
                .toList();
    }

    /** Returns the entities, converters and other managed classes that a server would add to the listed ones. */
    List<Class<?>> unlistedClasses() {
        return scanned.stream()
                .flatMap(ProjectClasses::in)
                .filter(type -> MANAGED.stream().anyMatch(type::isAnnotationPresent))
                .filter(type -> !listed.contains(type.getName()))
                .distinct()
                .toList();
    }

    private static Stream<String> texts(Element unit, String name) {
        return elements(unit, name).map(element -> element.getTextContent().strip());
    }

    private static Element parse(URL file) {
        try (InputStream xml = file.openStream()) {
            return DocumentBuilderFactory.newDefaultNSInstance()
                    .newDocumentBuilder()
                    .parse(xml)
                    .getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException unreadable) {
            throw new IllegalStateException("Cannot read " + file, unreadable);
        }
    }

    private static Stream<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
    }
}
