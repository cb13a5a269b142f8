// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * Reads the files of a deployed archive, including the files of nested archives. Each server uses its own kind of URL
 * for these files.
 *
 * <p>Products: WildFly 39, Open Liberty 26.0, GlassFish 8.0, Payara 7.2026. Tests: {@code PlatformTest},
 * {@code ServerSuite.startupLog}.
 */
public final class ArchiveFiles {
    /**
     * Matches a {@code jar:} URL or Open Liberty's {@code wsjar:} URL. Group 1 is the archive, and group 2 is the
     * directory inside it.
     */
    private static final Pattern IN_ARCHIVE = Pattern.compile("\\w*jar:(file:[^!]*)!/([^!]*)");

    /**
     * The URL layouts of deployed applications. The first pattern that matches a file's URL captures the application's
     * root in group 1.
     */
    private static final List<Pattern> APPLICATIONS = Stream.of(
                    // Open Liberty extracts nested archives into a cache directory.
                    "(?:\\w*jar:)?(file:.*/workarea/.*?/\\.cache/).*",
                    "(?:\\w*jar:)?([^!]*\\.ear/).*",
                    // GlassFish and Payara unpack each module of an EAR into a directory such as shop_war.
                    "(?:jar:)?(file:.*/applications/[^/]+/)[^/]+_[jw]ar/.*",
                    "(?:\\w*jar:)?([^!]*/)WEB-INF/(?:classes|lib)/.*",
                    "(\\w*jar:[^!]*!/)WEB-INF/classes/.*")
            .map(Pattern::compile)
            .toList();

    private final Predicate<String> isWanted;
    private final Reader reader;

    /** Receives the selected files. */
    @FunctionalInterface
    public interface Reader {
        /** Reads as much of a file as it needs, and leaves the stream open. */
        void read(String path, InputStream content) throws IOException;
    }

    /**
     * Creates a reader for the files that {@code isWanted} selects.
     *
     * @param isWanted tests a file's path relative to the root; a nested archive appears in the path as a directory
     * @param reader receives the path and the content of each selected file
     */
    public ArchiveFiles(Predicate<String> isWanted, Reader reader) {
        this.isWanted = isWanted;
        this.reader = reader;
    }

    /**
     * Returns the root URL of the EAR that contains the file, or of its WAR if there is no EAR. The result is empty for
     * a file of the server, and on a flat class path.
     */
    public static Optional<String> applicationOf(String file) {
        return APPLICATIONS.stream()
                .map(layout -> layout.matcher(file))
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .findFirst();
    }

    /** Reads the selected files below the root URL, which must end with a slash. */
    public void read(String root) throws IOException {
        String url = root.replace(" ", "%20");
        Matcher archive = IN_ARCHIVE.matcher(url);
        if (url.startsWith("file:")) {
            readDirectory(Path.of(URI.create(url)).toRealPath());
        } else if (archive.matches()) {
            readArchive(Path.of(URI.create(archive.group(1))), archive.group(2), "");
        } else {
            // For a directory, WildFly's vfs: URLs return the content as a ZIP stream.
            try (InputStream content = URI.create(url).toURL().openStream()) {
                if (!(content instanceof ZipInputStream entries)) {
                    throw new IOException("Cannot list " + root);
                }
                readEntries(entries, "");
            }
        }
    }

    private void readDirectory(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String path = root.relativize(file).toString().replace(File.separatorChar, '/');
                if (isArchive(path)) {
                    readArchive(file, "", path + '/');
                } else if (isWanted.test(path)) {
                    try (InputStream content = Files.newInputStream(file)) {
                        reader.read(path, content);
                    }
                }
            }
        }
    }

    private void readArchive(Path file, String directory, String prefix) throws IOException {
        try (ZipFile archive = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(archive.entries())) {
                if (!entry.getName().startsWith(directory)) {
                    continue;
                }
                String path = prefix + entry.getName().substring(directory.length());
                if (isNeeded(path)) {
                    try (InputStream content = archive.getInputStream(entry)) {
                        readEntry(path, content);
                    }
                }
            }
        }
    }

    private void readEntries(ZipInputStream entries, String prefix) throws IOException {
        for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
            String path = prefix + entry.getName();
            if (isNeeded(path)) {
                readEntry(path, entries);
            }
        }
    }

    private void readEntry(String path, InputStream content) throws IOException {
        if (isArchive(path)) {
            try (ZipInputStream nested = new ZipInputStream(new ByteArrayInputStream(content.readAllBytes()))) {
                readEntries(nested, path + '/');
            }
        } else {
            reader.read(path, content);
        }
    }

    private boolean isNeeded(String path) {
        return isArchive(path) || isWanted.test(path);
    }

    private static boolean isArchive(String path) {
        return path.endsWith(".jar") || path.endsWith(".war");
    }
}
