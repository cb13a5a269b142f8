// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.it.SampleLibraries;
import io.idempotent.it.crash.node.Point;
import io.idempotent.it.crash.node.database.StagedDatabase;
import io.idempotent.it.crash.node.redis.StagedRedis;
import io.idempotent.it.crash.node.remote.RemoteDesk;
import io.idempotent.it.crash.node.upgrade.ShopApplication;
import io.idempotent.it.ordinary.Purchases;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.Release;
import org.postgresql.ds.PGSimpleDataSource;

/** What is laid over the sample and the server. The library's jars stay as they are. */
final class Overlay {
    /** The name of the staged database in the server. */
    static final String DATABASE = "jdbc/crash";

    private static final String LIBRARIES = "WEB-INF/lib";

    private Overlay() {}

    /** The directory of the jars that the server gets instead of the WAR, where it would scan them at each start. */
    private static final String SERVER_LIBRARIES = "libraries";

    /**
     * The sample with a Redisson client of its own, and with an operation that has its effect elsewhere. Redisson's jars
     * move to a directory beside the WAR, which {@link #database} gives to the server.
     */
    static Path war(Path sample, Path target) {
        try {
            Files.copy(sample, target, StandardCopyOption.REPLACE_EXISTING);
            try (FileSystem war = FileSystems.newFileSystem(target)) {
                SampleLibraries.removeUnused(war);
                moveThirdPartyJars(war, target.resolveSibling(SERVER_LIBRARIES));
                copy(StagedRedis.class, war.getPath("WEB-INF", "classes"));
                copy(RemoteDesk.class, war.getPath("WEB-INF", "classes"));
            }
            return target;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void moveThirdPartyJars(FileSystem war, Path directory) throws IOException {
        Files.createDirectories(directory);
        try (Stream<Path> jars = Files.list(war.getPath(LIBRARIES))) {
            for (Path jar : jars.toList()) {
                String name = jar.getFileName().toString();
                if (!name.startsWith("idempotent-")) {
                    Files.move(jar, directory.resolve(name));
                }
            }
        }
    }

    /** The application of the rolling upgrade, on the sample's libraries. */
    static Path shop(Path sample, Path target) throws IOException {
        try (FileSystem from = FileSystems.newFileSystem(sample);
                FileSystem war = FileSystems.newFileSystem(target, Map.of("create", "true"));
                Stream<Path> libraries = Files.list(from.getPath(LIBRARIES))) {
            Files.createDirectories(war.getPath(LIBRARIES));
            for (Path library : libraries.toList()) {
                Files.copy(library, war.getPath(library.toString()));
            }
            SampleLibraries.removeUnused(war);
            Files.writeString(war.getPath("WEB-INF", "beans.xml"), "");
            copy(ShopApplication.class, war.getPath("WEB-INF", "classes"));
        }
        return target;
    }

    /** The same with the two jars of an earlier release. */
    static Path shop(Path sample, Path target, Release release) throws IOException {
        try (FileSystem war = FileSystems.newFileSystem(shop(sample, target))) {
            for (String module : List.of("idempotent-cdi", "idempotent-jaxrs-filter")) {
                try (DirectoryStream<Path> current =
                        Files.newDirectoryStream(war.getPath(LIBRARIES), module + "-*.jar")) {
                    Files.copy(
                            release.folder().resolve(module + ".jar"),
                            current.iterator().next(),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        return target;
    }

    /** Adds the resources of the generated test of ordinary retries to a WAR. */
    static Path withPurchases(Path target) throws IOException {
        try (FileSystem war = FileSystems.newFileSystem(target)) {
            copy(Purchases.class, war.getPath("WEB-INF", "classes"));
        }
        return target;
    }

    /** Arguments that give the server PostgreSQL's own driver, as the datasource of the rolling upgrade. */
    static List<String> plainDatabase(Path commands, int port) {
        try {
            Files.writeString(commands, """
                    create-jdbc-connection-pool --datasourceclassname %s --restype javax.sql.DataSource \
                    --property serverName=%s:portNumber=%d:databaseName=postgres:user=postgres:password=postgres shop
                    create-jdbc-resource --connectionpoolid shop %s
                    """.formatted(
                            PGSimpleDataSource.class.getName(), Loopback.HOST, port, ShopApplication.DATASOURCE));
            return List.of(
                    "--addlibs",
                    Jars.jarOf(PGSimpleDataSource.class).toString(),
                    "--postbootcommandfile",
                    commands.toString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Arguments that give the server the staged database; the files that they name are written beside each other. */
    static List<String> database(Path directory) {
        try {
            Path driver = driver(directory.resolve("crash-driver.jar"));
            Path commands = Files.writeString(directory.resolve("postboot.txt"), """
                    create-jdbc-connection-pool --datasourceclassname %s --restype javax.sql.DataSource \
                    --steadypoolsize 4 --maxpoolsize 64 --isconnectvalidatereq true --validationmethod custom-validation \
                    --validationclassname org.glassfish.api.jdbc.validation.JDBC40ConnectionValidation crash
                    create-jdbc-resource --connectionpoolid crash %s
                    """.replace("\\\n", "")
                    .formatted(StagedDatabase.class.getName(), DATABASE));
            return List.of(
                    "--addlibs",
                    driver + ":" + Jars.jarOf(PGSimpleDataSource.class) + ":" + directory.resolve(SERVER_LIBRARIES),
                    "--postbootcommandfile",
                    commands.toString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Path driver(Path target) throws IOException {
        Files.deleteIfExists(target);
        URI jar = URI.create("jar:" + target.toUri());
        try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            copy(Point.class, files.getPath("/"));
            copy(StagedDatabase.class, files.getPath("/"));
        }
        return target;
    }

    /** The class files of a package, without those below it. */
    private static void copy(Class<?> one, Path root) throws IOException {
        Path from = Jars.jarOf(one).resolve(one.getPackageName().replace('.', '/'));
        Path to = Files.createDirectories(root.resolve(one.getPackageName().replace('.', '/')));
        for (Path file : classes(from)) {
            Files.copy(file, to.resolve(file.getFileName().toString()));
        }
    }

    private static List<Path> classes(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".class")).toList();
        }
    }
}
