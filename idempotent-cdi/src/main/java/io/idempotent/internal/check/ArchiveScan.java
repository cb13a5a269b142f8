// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

import io.idempotent.Idempotent;
import io.idempotent.internal.server.ArchiveFiles;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.ClassOutline;
import io.idempotent.internal.support.types.XmlElement;

/**
 * Reads an application's class files and deployment descriptors in one pass, and makes an {@link ArchiveIndex} of them.
 * It reads the classes of dependencies, too, because nothing tells them from a jar of the application without beans.
 */
final class ArchiveScan {
    /**
     * The directories of the classes that are not indexed: this library, and Redisson with its dependencies. These
     * classes have no idempotent methods, but make up most of a typical archive.
     */
    private static final List<String> LIBRARIES = Stream.of(
                    "io/idempotent/internal",
                    "io/idempotent/jaxrs/internal",
                    "io/idempotent/spi",
                    "org/redisson",
                    "io/netty",
                    "io/reactivex",
                    "reactor/core",
                    "net/bytebuddy",
                    "com/fasterxml",
                    "tools/jackson",
                    "com/esotericsoftware",
                    "org/yaml",
                    "jodd")
            .map(directory -> ".jar/" + directory + '/')
            .toList();

    private static final Pattern DESCRIPTOR =
            Pattern.compile(".*-INF/(batch-jobs/.*|batch|web|web-fragment|ejb-jar)\\.xml");

    /** Matches a class name in a value, which can also be an expression with a default. */
    private static final Pattern QUALIFIED_NAME = Pattern.compile("[\\p{javaJavaIdentifierPart}.]+");

    private final ClassOutline.Reader outlines = new ClassOutline.Reader();
    private final Map<String, ClassOutline> classes = new HashMap<>();
    private final Set<String> webModules = new TreeSet<>();
    private final Set<String> inDescriptors = new HashSet<>();
    private final List<Problem> warnings = new ArrayList<>();

    private ArchiveScan() {}

    /** Reads the files below the given root URLs. */
    static ArchiveIndex index(Set<String> roots) {
        ArchiveScan scan = new ArchiveScan();
        roots.forEach(scan::read);
        Set<String> annotated = scan.findAnnotatedClasses();
        return new ArchiveIndex(
                annotated.stream().sorted().toList(),
                scan.findUsed(annotated),
                scan.inDescriptors,
                scan.webModules,
                scan.warnings);
    }

    private void read(String root) {
        try {
            new ArchiveFiles(ArchiveScan::isWanted, this::add).read(root);
        } catch (IOException | RuntimeException unreadable) {
            warnOfUnreadable(root, unreadable);
        }
    }

    private static boolean isWanted(String path) {
        return path.endsWith(".class")
                ? !isOfLibrary(path)
                : path.endsWith(".xml") && DESCRIPTOR.matcher(path).matches();
    }

    private static boolean isOfLibrary(String path) {
        int jar = path.lastIndexOf(".jar/");
        for (String library : LIBRARIES) {
            if (path.startsWith(library, jar)) {
                return true;
            }
        }
        return false;
    }

    private void add(String path, InputStream content) throws IOException {
        if (path.contains("/WEB-INF/")) {
            webModules.add(path.substring(0, path.indexOf("/WEB-INF/")));
        }
        if (path.endsWith(".class")) {
            outlines.read(content).ifPresent(outline -> classes.put(outline.name(), outline));
        } else {
            addDescriptor(path, content.readAllBytes());
        }
    }

    private void addDescriptor(String path, byte[] content) {
        try {
            XmlElement.parse(content)
                    .descendants()
                    .flatMap(
                            element -> Stream.concat(Stream.of(element.text()), element.attributes().values().stream()))
                    .flatMap(value -> QUALIFIED_NAME.matcher(value).results())
                    .forEach(name -> inDescriptors.add(name.group()));
        } catch (XMLStreamException unreadable) {
            warnOfUnreadable(path, unreadable);
        }
    }

    private void warnOfUnreadable(String place, Exception cause) {
        warnings.add(new Problem(
                Message.UNSEARCHABLE_ARCHIVE,
                place,
                "cannot be searched for @Idempotent methods that are not intercepted (" + cause
                        + "); make sure that the startup summary counts all of your operations"));
    }

    private Set<String> findAnnotatedClasses() {
        Set<String> bindings = new HashSet<>(Set.of(Idempotent.class.getName()));
        Set<String> annotated = new HashSet<>();
        boolean grows = true;
        while (grows) {
            grows = false;
            for (ClassOutline type : classes.values()) {
                if (annotated.contains(type.superclass()) || !Collections.disjoint(bindings, type.named())) {
                    grows |= (type.isAnnotation() ? bindings : annotated).add(type.name());
                }
            }
        }
        return annotated;
    }

    private Set<String> findUsed(Set<String> candidates) {
        Set<String> used = new HashSet<>();
        for (ClassOutline user : classes.values()) {
            for (String type : user.named()) {
                if (candidates.contains(type) && !type.equals(user.name())) {
                    used.add(type);
                }
            }
        }
        return used;
    }
}
