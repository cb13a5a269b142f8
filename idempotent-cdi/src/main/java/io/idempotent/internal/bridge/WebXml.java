// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import javax.xml.stream.XMLStreamException;

import io.idempotent.internal.support.types.XmlElement;

/** Lets the HTTP jar read a {@code web.xml} with this jar's reader of descriptors. */
public final class WebXml {
    private WebXml() {}

    /** Returns whether the file has a {@code context-param} of this name. */
    public static boolean hasContextParameter(byte[] file, String name) throws XMLStreamException {
        return XmlElement.parse(file)
                .descendants("context-param")
                .flatMap(parameter -> parameter.texts("param-name"))
                .anyMatch(name::equals);
    }
}
