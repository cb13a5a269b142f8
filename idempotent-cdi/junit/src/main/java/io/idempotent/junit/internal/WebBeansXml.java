// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.List;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;

import org.w3c.dom.Element;

/** Applies {@code WEB-INF/beans.xml}, which can enable an interceptor that writes in each call of a session bean. */
class WebBeansXml implements Extension {
    /** What a {@code beans.xml} enables runs after the interceptors that have a usual priority. */
    private static final int FIRST_PRIORITY = 1_000_000;

    private final List<String> enabled = WebModule.findAll()
            .flatMap(module -> module.read("beans.xml").stream())
            .flatMap(xml -> Stream.concat(XmlFiles.texts(xml, "class"), XmlFiles.texts(xml, "stereotype")))
            .toList();

    /** Returns the classes that are beans because of {@code bean-discovery-mode="all"}. */
    static Stream<Class<?>> findBeans() {
        return WebModule.findAll()
                .filter(module -> module.read("beans.xml")
                        .filter(WebBeansXml::discoversAll)
                        .isPresent())
                .flatMap(module -> ProjectClasses.in(module.classes().toUri()))
                .filter(type -> !type.isInterface() && !type.isSynthetic() && !type.isAnonymousClass());
    }

    private static boolean discoversAll(Element xml) {
        return xml.getAttribute("bean-discovery-mode").equals("all")
                && XmlFiles.elements(xml, "trim").findAny().isEmpty();
    }

    void enable(@Observes ProcessAnnotatedType<?> found) {
        Class<?> type = found.getAnnotatedType().getJavaClass();
        if (!found.getAnnotatedType().isAnnotationPresent(Priority.class)) {
            enabled.stream()
                    .filter(name -> name.equals(type.getName()) || Limits.has(type, name))
                    .findFirst()
                    .ifPresent(name -> found.configureAnnotatedType()
                            .add(new PriorityLiteral(FIRST_PRIORITY + enabled.indexOf(name))));
        }
    }
}
