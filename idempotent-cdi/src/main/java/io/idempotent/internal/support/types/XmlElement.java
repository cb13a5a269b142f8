// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An element of a deployment descriptor. All names are local, because each version of Jakarta EE has other namespaces.
 *
 * @param name the element's name, which is empty for the document around the root element
 * @param attributes the values of the attributes by their names
 * @param text the element's own text, without white space around it
 * @param children the elements directly below this one
 */
public record XmlElement(String name, Map<String, String> attributes, String text, List<XmlElement> children) {

    /** Reads a document, and loads neither a DTD nor an external entity. An empty file has no elements. */
    public static XmlElement parse(byte[] file) throws XMLStreamException {
        if (file.length == 0) {
            return new XmlElement("", Map.of(), "", List.of());
        }
        // The JDK's own parser needs no service lookup, so it is the same on every server and during a Quarkus build.
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        return readContent(factory.createXMLStreamReader(new ByteArrayInputStream(file)), "", Map.of());
    }

    private static XmlElement readContent(XMLStreamReader xml, String name, Map<String, String> attributes)
            throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        List<XmlElement> children = new ArrayList<>();
        while (xml.hasNext() && xml.next() != XMLStreamConstants.END_ELEMENT) {
            if (xml.isStartElement()) {
                children.add(readContent(xml, xml.getLocalName(), readAttributes(xml)));
            } else if (xml.isCharacters()) {
                text.append(xml.getText());
            }
        }
        return new XmlElement(name, attributes, text.toString().strip(), List.copyOf(children));
    }

    private static Map<String, String> readAttributes(XMLStreamReader xml) {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            attributes.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
        }
        return attributes;
    }

    /** Returns the elements at any depth below this one, in the order of the file. */
    public Stream<XmlElement> descendants() {
        return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.descendants()));
    }

    /** Returns the elements with one of these names at any depth below this one, in the order of the file. */
    public Stream<XmlElement> descendants(String... names) {
        return descendants().filter(element -> List.of(names).contains(element.name()));
    }

    /** Returns the texts of the elements with one of these names below this one, except the empty ones. */
    public Stream<String> texts(String... names) {
        return descendants(names).map(XmlElement::text).filter(each -> !each.isEmpty());
    }

    /** Returns the value of an attribute, without white space around it. */
    public Optional<String> attribute(String attribute) {
        return Optional.ofNullable(attributes.get(attribute)).map(String::strip);
    }
}
