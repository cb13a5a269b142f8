// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.w3c.dom.Element;

/**
 * An {@code ejb-jar.xml}, or WildFly's file of the same format. It is read to find the entries that would change a call
 * on a server, but not in a test.
 *
 * @param path the file's path within its module
 * @param module tests whether a class belongs to that module
 */
record EjbJarXml(String path, Element xml, Predicate<Class<?>> module) {
    private static final List<String> NAMES = List.of("ejb-jar.xml", "jboss-ejb3.xml");

    /** These elements of a {@code <session>} or a {@code <container-transaction>} change how a bean's calls run. */
    private static final Pattern CHANGING = Pattern.compile("trans-attribute|async-method|around-invoke|post-construct"
            + "|init-on-startup|depends-on|concurren.*|(remove|after-begin|.*-completion)-method|injection-target"
            + "|ejb-link|business-remote|persistence-context-type");

    static List<EjbJarXml> findAll() {
        return NAMES.stream()
                .flatMap(name -> Stream.concat(findOnClassPath("META-INF/" + name), findInWars(name)))
                .toList();
    }

    private static Stream<EjbJarXml> findOnClassPath(String path) {
        return Thread.currentThread()
                .getContextClassLoader()
                .resources(path)
                .flatMap(file -> XmlFiles.parse(file).stream()
                        .map(xml -> new EjbJarXml(
                                path, xml, type -> isBelow(file.toString().replace(path, ""), type))));
    }

    private static boolean isBelow(String root, Class<?> type) {
        return String.valueOf(type.getResource("/" + type.getName().replace('.', '/') + ".class"))
                .startsWith(root);
    }

    /** A WAR's descriptor also applies to the beans in its libraries. */
    private static Stream<EjbJarXml> findInWars(String name) {
        return WebModule.findAll()
                .flatMap(war -> war.read(name).stream())
                .map(xml -> new EjbJarXml("WEB-INF/" + name, xml, type -> true));
    }

    Stream<Class<?>> findSessionBeans() {
        return XmlFiles.elements(xml, "session")
                .flatMap(session -> XmlFiles.texts(session, "ejb-class"))
                .flatMap(ProjectClasses::load);
    }

    /** Names each entry that applies to the bean on a server, but not in a test. */
    Stream<String> findIgnoredEntries(SessionBean bean) {
        List<String> entries = new ArrayList<>();
        if (!BeanSelection.isEjb(bean.ejbClass()) && findSessionBeans().anyMatch(bean.ejbClass()::equals)) {
            entries.add("<ejb-class>");
        }
        if (module.test(bean.ejbClass())) {
            if (xml.getAttribute("metadata-complete").equals("true")) {
                entries.add("metadata-complete");
            }
            findEntries("interceptor-binding", bean).forEach(any -> entries.add("<interceptor-binding>"));
            Stream.concat(findEntries("session", bean), findEntries("container-transaction", bean))
                    .flatMap(entry -> XmlFiles.elements(entry, "*"))
                    .filter(element -> changes(element, bean))
                    .forEach(element -> entries.add("<" + element.getLocalName() + ">"));
        }
        return entries.stream().distinct().map(entry -> entry + " in " + path);
    }

    private static boolean changes(Element element, SessionBean bean) {
        return element.getLocalName().equals("transaction-type")
                ? element.getTextContent().strip().equals("Bean") != bean.managesTransactions()
                : CHANGING.matcher(element.getLocalName()).matches();
    }

    /** A descriptor can give a bean's class further names, under which the other entries refer to it. */
    private Stream<Element> findEntries(String element, SessionBean bean) {
        List<String> names = new ArrayList<>(List.of("*", bean.name()));
        XmlFiles.elements(xml, "session")
                .filter(session -> XmlFiles.texts(session, "ejb-class")
                        .anyMatch(bean.ejbClass().getName()::equals))
                .flatMap(session -> XmlFiles.texts(session, "ejb-name"))
                .forEach(names::add);
        return XmlFiles.elements(xml, element)
                .filter(entry -> XmlFiles.texts(entry, "ejb-name").anyMatch(names::contains));
    }

    /** Outside a WAR, the library reads application exceptions only from {@code META-INF/ejb-jar.xml}. */
    boolean hasIgnoredException(SessionBean bean, Throwable failure) {
        return !path.equals("META-INF/ejb-jar.xml")
                && module.test(bean.ejbClass())
                && XmlFiles.texts(xml, "exception-class")
                        .flatMap(ProjectClasses::load)
                        .anyMatch(type -> type.isInstance(failure));
    }
}
