// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.idempotent.testing.Release;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * The jars of a test application. Most come from the sample's WAR, which Maven has packed as it does for a user.
 *
 * @param jars the content of each jar by its file name
 */
public record Libraries(Map<String, byte[]> jars) {
    /** Returns {@code idempotent-cdi} alone. */
    public static Libraries core() {
        return ofSample("idempotent-cdi.*");
    }

    /** Returns the library's two jars. */
    public static Libraries own() {
        return ofSample("idempotent-.*");
    }

    /**
     * Returns Redisson's jars, without those of its live objects and reactive APIs. These have two thirds of its bytes,
     * which a server scans at each deployment.
     */
    public static Libraries redisson() {
        return ofSample("(?!(idempotent|byte-buddy|rxjava|reactor-core)-).*");
    }

    public static Libraries ownAndRedisson() {
        return own().and(redisson());
    }

    /** Returns the two jars of a release. */
    public static Libraries of(Release release) {
        return of(List.of(release.jar("idempotent-cdi"), release.jar("idempotent-jaxrs-filter")));
    }

    public static Libraries of(List<Path> files) {
        Map<String, byte[]> jars = new TreeMap<>();
        for (Path file : files) {
            try {
                jars.put(file.getFileName().toString(), Files.readAllBytes(file));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        return new Libraries(jars);
    }

    /** Returns the sample's jars whose file names match a regular expression. */
    public static Libraries ofSample(String names) {
        try (FileSystem war = FileSystems.newFileSystem(Path.of(System.getProperty("sample.war")));
                Stream<Path> all = Files.list(war.getPath("WEB-INF/lib"))) {
            return of(all.filter(jar -> jar.getFileName().toString().matches(names))
                    .toList());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public Libraries and(Libraries others) {
        Map<String, byte[]> all = new TreeMap<>(jars);
        all.putAll(others.jars);
        return new Libraries(all);
    }

    public WebArchive addTo(WebArchive war) {
        return addTo(war, "WEB-INF/lib");
    }

    public <T extends Archive<T>> T addTo(T archive, String folder) {
        jars.forEach((name, jar) -> archive.add(new ByteArrayAsset(jar), folder, name));
        return archive;
    }
}
