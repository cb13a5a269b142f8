// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads deployment descriptors, whatever their namespace is. */
final class XmlFiles {
    private XmlFiles() {}

    /** Returns the root element, or nothing if the file is blank, as a {@code beans.xml} often is. */
    static Optional<Element> parse(URL file) {
        try (InputStream stream = file.openStream()) {
            byte[] xml = stream.readAllBytes();
            if (new String(xml, StandardCharsets.UTF_8).isBlank()) {
                return Optional.empty();
            }
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
            // An old descriptor names a DTD on the internet.
            parsers.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            return Optional.of(parsers.newDocumentBuilder()
                    .parse(new ByteArrayInputStream(xml))
                    .getDocumentElement());
        } catch (IOException | SAXException | ParserConfigurationException unreadable) {
            throw new IllegalStateException("Cannot read " + file, unreadable);
        }
    }

    /** Returns the elements of this name at any depth below the parent. */
    static Stream<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
    }

    static Stream<String> texts(Element parent, String name) {
        return elements(parent, name).map(element -> element.getTextContent().strip());
    }
}
