// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
    private static final Pattern LISTED = Pattern.compile("<(class|mapping-file)>\\s*([^<\\s]+)\\s*<");

    private final ClassLoader application;
    private final BiFunction<String, String, Optional<String>> search;

    private PersistenceUnitFiles(ClassLoader application, BiFunction<String, String, Optional<String>> search) {
        this.application = application;
        this.search = search;
    }

    /**
     * Returns the first result that {@code search} finds in a file of any persistence unit. Units that cannot be read
     * are skipped.
     *
     * @param search receives the name of a file and its content, decoded as ISO 8859-1
     */
    static Optional<String> find(ClassLoader application, BiFunction<String, String, Optional<String>> search) {
        PersistenceUnitFiles files = new PersistenceUnitFiles(application, search);
        return application
                .resources(DESCRIPTOR)
                .flatMap(descriptor -> files.searchUnit(descriptor).stream())
                .findFirst();
    }

    /** Returns the content of each readable {@code persistence.xml} of the module. */
    static Stream<String> descriptors(ClassLoader module) {
        return module.resources(DESCRIPTOR).flatMap(descriptor -> {
            try {
                return Stream.of(read(descriptor));
            } catch (IOException unreadable) {
                LOG.log(System.Logger.Level.DEBUG, "A persistence unit could not be read: " + descriptor, unreadable);
                return Stream.empty();
            }
        });
    }

    private Optional<String> searchUnit(URL descriptor) {
        try {
            String xml = read(descriptor);
            Optional<String> found = search.apply(DESCRIPTOR, xml);
            for (Matcher listed = LISTED.matcher(xml); found.isEmpty() && listed.find(); ) {
                String name = listed.group(1).equals("class")
                        ? listed.group(2).replace('.', '/') + ".class"
                        : listed.group(2);
                URL file = application.getResource(name);
                found = file == null ? Optional.empty() : search.apply(name, read(file));
            }
            return found.isPresent() ? found : searchBeside(descriptor);
        } catch (IOException | RuntimeException unreadable) {
            LOG.log(System.Logger.Level.DEBUG, "A persistence unit could not be read: " + descriptor, unreadable);
            return Optional.empty();
        }
    }

    private Optional<String> searchBeside(URL descriptor) throws IOException {
        String url = descriptor.toExternalForm();
        List<String> found = new ArrayList<>();
        new ArchiveFiles(
                        name -> found.isEmpty() && isOfUnit(name),
                        (name, content) -> search.apply(
                                        name, new String(content.readAllBytes(), StandardCharsets.ISO_8859_1))
                                .ifPresent(found::add))
                .read(url.substring(0, url.length() - DESCRIPTOR.length()));
        return found.stream().findFirst();
    }

    private static boolean isOfUnit(String name) {
        return name.endsWith(".class") || (name.startsWith("META-INF/") && name.endsWith("orm.xml"));
    }

    private static String read(URL file) throws IOException {
        try (InputStream content = file.openStream()) {
            return new String(content.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
