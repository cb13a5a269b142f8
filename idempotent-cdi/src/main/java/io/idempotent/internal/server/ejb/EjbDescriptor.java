// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.ejb;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

import io.idempotent.internal.support.types.XmlElement;

/**
 * The application exceptions that an EJB module declares in its {@code ejb-jar.xml}. No API offers that file, so it is
 * found from the URL of a bean's class file.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0, WildFly 39, Open Liberty 26.0. Tests: {@code EjbDescriptorTest},
 * {@code ServerGuaranteeIT}.
 *
 * @param applicationExceptions the declarations, by the class name of the exception
 * @param mayBindInterceptors whether the file binds an interceptor to any bean, or could not be read
 * @param failure why the file could not be read; empty if it was read or does not exist
 */
public record EjbDescriptor(
        Map<String, ApplicationException> applicationExceptions,
        boolean mayBindInterceptors,
        Optional<String> failure) {
    /** The descriptor of a module that has no {@code ejb-jar.xml}. */
    public static final EjbDescriptor NONE = new EjbDescriptor(Map.of(), false, Optional.empty());

    /** Matches the URL of a WAR's class directory or of one of its libraries. Group 1 is the root of the WAR. */
    private static final Pattern IN_WAR = Pattern.compile("(.*/)WEB-INF/(?:classes!?|lib/[^/]+)/");

    /** One {@code <application-exception>} element. A value is empty if the element leaves it out. */
    public record ApplicationException(Optional<Boolean> rollback, Optional<Boolean> inherited) {}

    /** Reads the descriptor of the module that contains the bean class. */
    public static EjbDescriptor of(Class<?> beanClass) {
        return find(beanClass).orElse(NONE);
    }

    private static Optional<EjbDescriptor> find(Class<?> beanClass) {
        try {
            for (String location : locations(beanClass)) {
                Optional<EjbDescriptor> found = read(location);
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        } catch (IOException | XMLStreamException | IllegalArgumentException unreadable) {
            return Optional.of(new EjbDescriptor(Map.of(), true, Optional.of(unreadable.toString())));
        }
    }

    /**
     * Returns the URLs at which the module's descriptor can be. For a library of a WAR, the class directory is tried,
     * too, because Open Liberty extracts libraries to another place.
     */
    private static List<String> locations(Class<?> beanClass) {
        String file = beanClass.getName().replace('.', '/') + ".class";
        URL url = beanClass.getResource('/' + file);
        if (url == null) {
            return List.of();
        }
        // Go up by directories instead of removing the name, whose characters may be escaped in the URL.
        String root = url.toExternalForm().replaceFirst("(/[^/]+){" + file.split("/", -1).length + "}$", "/");
        if (!IN_WAR.matcher(root).matches()) {
            return List.of(root + "META-INF/ejb-jar.xml");
        }
        Stream<String> otherRoots = beanClass.getClassLoader().resources("").map(URL::toExternalForm);
        return Stream.concat(Stream.of(root), otherRoots)
                .flatMap(each -> descriptorOfWar(each).stream())
                .distinct()
                .toList();
    }

    /** Returns where the descriptor of a WAR is, if this root of the class path is inside a WAR. */
    private static Optional<String> descriptorOfWar(String root) {
        Matcher inWar = IN_WAR.matcher(root);
        if (!inWar.matches()) {
            return Optional.empty();
        }
        String war = inWar.group(1);
        String directory = war.contains("!") ? war : war.replaceFirst("^\\w*jar:", "");
        return Optional.of(directory + "WEB-INF/ejb-jar.xml");
    }

    private static Optional<EjbDescriptor> read(String location) throws IOException, XMLStreamException {
        URLConnection file = URI.create(location.replace(" ", "%20")).toURL().openConnection();
        // A cached archive would stay open after undeployment.
        file.setUseCaches(false);
        try (InputStream content = file.getInputStream()) {
            XmlElement descriptor = XmlElement.parse(content.readAllBytes());
            boolean bindsInterceptors =
                    descriptor.descendants("interceptor-binding").findAny().isPresent();
            return Optional.of(new EjbDescriptor(findDeclarations(descriptor), bindsInterceptors, Optional.empty()));
        } catch (FileNotFoundException | NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    private static Map<String, ApplicationException> findDeclarations(XmlElement descriptor) {
        Map<String, ApplicationException> declared = new HashMap<>();
        descriptor
                .descendants("application-exception")
                .forEach(element -> declared.put(
                        element.texts("exception-class").findFirst().orElse(""),
                        new ApplicationException(flag(element, "rollback"), flag(element, "inherited"))));
        return Map.copyOf(declared);
    }

    private static Optional<Boolean> flag(XmlElement declaration, String name) {
        return declaration.texts(name).findFirst().map(Boolean::valueOf);
    }
}
