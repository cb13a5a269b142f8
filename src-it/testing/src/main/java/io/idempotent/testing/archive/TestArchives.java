// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.archive;

import java.nio.file.Files;
import java.nio.file.Path;

import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.Asset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ExplodedImporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Creates ShrinkWrap archives that are configured as the README says, and writes them. */
public final class TestArchives {
    /** The name of the resource that has the {@link #settings}. */
    public static final String SETTINGS = "META-INF/microprofile-config.properties";

    private TestArchives() {}

    /** Returns a WAR with the jars and the {@link #settings}. Like the guide's WAR, it has no descriptor. */
    public static WebArchive war(Libraries libraries, String... settings) {
        return libraries.addTo(ShrinkWrap.create(WebArchive.class)).addAsResource(settings(settings), SETTINGS);
    }

    /** Returns a properties file with these lines. */
    public static Asset settings(String... lines) {
        return new StringAsset(String.join("\n", lines));
    }

    /** Reads a jar, a WAR or a directory. */
    public static JavaArchive read(Path source) {
        return Files.isDirectory(source)
                ? ShrinkWrap.create(ExplodedImporter.class)
                        .importDirectory(source.toFile())
                        .as(JavaArchive.class)
                : ShrinkWrap.createFromZipFile(JavaArchive.class, source.toFile());
    }

    /** Adds the files of a jar or directory to the classes of a WAR, if their paths match a regular expression. */
    public static WebArchive addClasses(WebArchive war, Path source, String paths) {
        return war.merge(read(source), "WEB-INF/classes", Filters.include(paths));
    }

    public static Path write(Archive<?> archive, Path file) {
        archive.as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }
}
