// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The jars of the sample that other test applications need. Redisson's live objects and reactive APIs bring two thirds
 * of its bytes, which a server scans at each deployment. Every server still gets the sample as it was built.
 */
public final class SampleLibraries {

    private static final Pattern UNUSED = Pattern.compile("(byte-buddy|rxjava|reactor-core)-.*");

    private SampleLibraries() {}

    /** Returns the content of each jar by its file name. */
    public static Map<String, byte[]> read() {
        Map<String, byte[]> jars = new TreeMap<>();
        try (FileSystem war = FileSystems.newFileSystem(Path.of(System.getProperty("sample.war")));
                DirectoryStream<Path> needed =
                        Files.newDirectoryStream(war.getPath("WEB-INF/lib"), jar -> !isUnused(jar))) {
            for (Path jar : needed) {
                jars.put(jar.getFileName().toString(), Files.readAllBytes(jar));
            }
            return jars;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Removes the other jars from a copy of the sample. */
    public static void removeUnused(FileSystem war) throws IOException {
        try (Stream<Path> jars = Files.list(war.getPath("WEB-INF/lib"))) {
            for (Path jar : jars.filter(SampleLibraries::isUnused).toList()) {
                Files.delete(jar);
            }
        }
    }

    private static boolean isUnused(Path jar) {
        return UNUSED.matcher(jar.getFileName().toString()).matches();
    }
}
