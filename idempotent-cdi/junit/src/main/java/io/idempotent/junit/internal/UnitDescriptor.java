// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * A unit of a {@code persistence.xml}.
 *
 * @param name its name
 * @param isJta whether it joins JTA transactions, which is a server's default but not Hibernate's
 * @param createsTables whether it asks for schema generation itself, perhaps with scripts
 */
record UnitDescriptor(String name, boolean isJta, boolean createsTables) {
    static final String SCHEMA_ACTION = "jakarta.persistence.schema-generation.database.action";

    /** Returns the units by name. One in the test's resources hides the application's. */
    static Map<String, UnitDescriptor> all() {
        Map<String, UnitDescriptor> units = new TreeMap<>();
        Thread.currentThread()
                .getContextClassLoader()
                .resources("META-INF/persistence.xml")
                .flatMap(file -> elements(parse(file), "persistence-unit"))
                .map(UnitDescriptor::of)
                .forEach(unit -> units.putIfAbsent(unit.name(), unit));
        return units;
    }

    private static UnitDescriptor of(Element unit) {
        return new UnitDescriptor(
                unit.getAttribute("name"),
                !unit.getAttribute("transaction-type").equals("RESOURCE_LOCAL"),
                elements(unit, "property")
                        .filter(property ->
                                Set.of(SCHEMA_ACTION, "hibernate.hbm2ddl.auto").contains(property.getAttribute("name")))
                        .anyMatch(property -> property.getAttribute("value").contains("create")));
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
