// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

import io.idempotent.internal.server.ArchiveFiles;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.support.types.XmlElement;

/**
 * Searches the class files and XML files of an application's persistence units. It covers the files that a
 * {@code persistence.xml} lists, and the files in the same jar or directory.
 *
 * <p>Products: WildFly 39, Open Liberty 26.0. Tests: {@code MultiTenantUnitsTest},
 * {@code WildFlyIT.tenantsWithoutResolver}.
 */
final class PersistenceUnitFiles {
    private static final System.Logger LOG = System.getLogger("io.idempotent");
    private static final String DESCRIPTOR = "META-INF/persistence.xml";

    private final ClassLoader application;
    private final Function<byte[], Optional<String>> inClassFile;
    private final Function<XmlElement, Optional<String>> inXml;

    /** Creates a search that applies one function to each class file, and the other to each XML document. */
    PersistenceUnitFiles(
            ClassLoader application,
            Function<byte[], Optional<String>> inClassFile,
            Function<XmlElement, Optional<String>> inXml) {
        this.application = application;
        this.inClassFile = inClassFile;
        this.inXml = inXml;
    }

    /** Returns the first result in a file of any persistence unit, with that file's name. It skips unreadable files. */
    Optional<String> findFirst() {
        return application
                .resources(DESCRIPTOR)
                .flatMap(descriptor -> parse(descriptor).flatMap(xml -> searchUnit(descriptor, xml)).stream())
                .findFirst();
    }

    /** Returns each {@code persistence.xml} of the module, or an empty value for one that cannot be read. */
    static Stream<Optional<XmlElement>> descriptors(ClassLoader module) {
        return module.resources(DESCRIPTOR).map(PersistenceUnitFiles::parse);
    }

    private Optional<String> searchUnit(URL descriptor, XmlElement xml) {
        try {
            Optional<String> found = inXml.apply(xml).map(result -> result + " in " + DESCRIPTOR);
            for (Iterator<String> listed = listFiles(xml).iterator(); found.isEmpty() && listed.hasNext(); ) {
                String name = listed.next();
                URL file = application.getResource(name);
                found = file == null ? Optional.empty() : search(name, read(file));
            }
            return found.isPresent() ? found : searchBeside(descriptor);
        } catch (IOException | RuntimeException unreadable) {
            LOG.log(System.Logger.Level.DEBUG, "A persistence unit could not be read: " + descriptor, unreadable);
            return Optional.empty();
        }
    }

    private static Stream<String> listFiles(XmlElement descriptor) {
        return Stream.concat(
                descriptor.texts("mapping-file"),
                descriptor.texts("class").map(name -> name.replace('.', '/') + ".class"));
    }

    private Optional<String> searchBeside(URL descriptor) throws IOException {
        String url = descriptor.toExternalForm();
        List<String> found = new ArrayList<>();
        new ArchiveFiles(
                        name -> found.isEmpty() && isOfUnit(name),
                        (name, content) -> search(name, content.readAllBytes()).ifPresent(found::add))
                .read(url.substring(0, url.length() - DESCRIPTOR.length()));
        return found.stream().findFirst();
    }

    private static boolean isOfUnit(String name) {
        return name.endsWith(".class") || (name.startsWith("META-INF/") && name.endsWith("orm.xml"));
    }

    private Optional<String> search(String name, byte[] content) {
        try {
            Optional<String> found =
                    name.endsWith(".class") ? inClassFile.apply(content) : inXml.apply(XmlElement.parse(content));
            return found.map(result -> result + " in " + name);
        } catch (XMLStreamException unreadable) {
            warn(name, unreadable);
            return Optional.empty();
        }
    }

    private static Optional<XmlElement> parse(URL descriptor) {
        try {
            return Optional.of(XmlElement.parse(read(descriptor)));
        } catch (IOException | XMLStreamException unreadable) {
            warn(descriptor.toExternalForm(), unreadable);
            return Optional.empty();
        }
    }

    private static void warn(String file, Exception cause) {
        Warnings.log(new Problem(
                Message.UNSEARCHABLE_ARCHIVE,
                file,
                "cannot be read (" + cause + "), so the datasource and the tenants of its persistence unit are not"
                        + " checked; correct the file"));
    }

    static byte[] read(URL file) throws IOException {
        try (InputStream content = file.openStream()) {
            return content.readAllBytes();
        }
    }
}
