// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.idempotent.it.crash.node.Point;
import io.idempotent.it.crash.node.database.StagedDatabase;
import io.idempotent.it.crash.node.redis.StagedRedis;
import io.idempotent.it.crash.node.remote.RemoteDesk;
import io.idempotent.it.crash.node.upgrade.ShopApplication;
import io.idempotent.it.crash.node.upgrade.jpa.BookingResource;
import io.idempotent.it.ordinary.Purchases;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ExplodedExporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.postgresql.ds.PGSimpleDataSource;

/** What is laid over the sample and the server. The library's jars stay as they are. */
final class Overlay {
    /** The name of the staged database in the server. */
    static final String DATABASE = "jdbc/crash";

    private Overlay() {}

    /** The directory of the jars that the server gets instead of the WAR, where it would scan them at each start. */
    private static final String SERVER_LIBRARIES = "libraries";

    /**
     * The sample with a Redisson client of its own, and with an operation that has its effect elsewhere. Redisson's jars
     * move to a directory beside the WAR, which {@link #database} gives to the server.
     */
    static Path war(Path sample, Path target) {
        Libraries.redisson()
                .addTo(ShrinkWrap.create(JavaArchive.class), "/")
                .as(ExplodedExporter.class)
                .exportExploded(target.getParent().toFile(), SERVER_LIBRARIES);
        WebArchive war = ShrinkWrap.create(WebArchive.class)
                .merge(TestArchives.read(sample), Filters.exclude("/WEB-INF/lib/(?!idempotent-).*"))
                .addPackages(false, StagedRedis.class.getPackage(), RemoteDesk.class.getPackage());
        return TestArchives.write(war, target);
    }

    /** Returns the application of the rolling upgrade, on the two jars of one version of the library. */
    static WebArchive shop(Libraries version) {
        return TestArchives.war(version.and(Libraries.redisson())).addPackage(ShopApplication.class.getPackage());
    }

    /** Also adds the resources of the generated test of ordinary retries. */
    static WebArchive shopWithPurchases(Libraries version) {
        return shop(version).addPackage(Purchases.class.getPackage());
    }

    /** Also adds a persistence unit, and a resource that returns its entities. */
    static WebArchive shopWithEntities(Libraries version) {
        String unit = """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="shop"><jta-data-source>%s</jta-data-source></persistence-unit>
                </persistence>
                """.formatted(ShopApplication.DATASOURCE);
        return shop(version)
                .addPackage(BookingResource.class.getPackage())
                .addAsResource(new StringAsset(unit), "META-INF/persistence.xml");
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

    private static Path driver(Path target) {
        return TestArchives.write(
                ShrinkWrap.create(JavaArchive.class)
                        .addPackages(false, Point.class.getPackage(), StagedDatabase.class.getPackage()),
                target);
    }
}
