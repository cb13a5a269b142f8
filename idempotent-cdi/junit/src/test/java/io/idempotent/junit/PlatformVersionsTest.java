// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.testing.Jdk;
import io.idempotent.testing.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A project with JPA tests its method on Jakarta EE 11 and on EE 10. Each run has a process, and so a class path, of its own. */
@Tag("slow")
class PlatformVersionsTest extends AbstractProjectTest {
    /** The classes of this module's own tests would count as the project's. */
    private static final List<String> KIT = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.endsWith("test-classes"))
            .toList();

    /** Maven takes these from the first dependency that has them, and leaves out those of the kit. */
    private static final String APIS =
            ".*jakarta\\.(enterprise\\.cdi-api|enterprise\\.lang-model|interceptor-api|persistence-api).*";

    private static final String EE_10 = Path.of(
                    System.getProperty("basedir", "."), "target/dependency/jakarta.jakartaee-api.jar")
            .toString();

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="%s">
              <persistence-unit name="shop">
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/>
                </properties>
              </persistence-unit>
            </persistence>
            """;

    private static final String PROJECT = """
            package shop;

            import jakarta.persistence.*;
            import org.junit.platform.launcher.core.*;

            @Entity class Parcel { @Id @GeneratedValue long id; }

            @jakarta.enterprise.context.ApplicationScoped class Shipping {
                @PersistenceContext EntityManager entities;

                @jakarta.transaction.Transactional @io.idempotent.Idempotent(name = "ship", key = "#{order}")
                public void ship(String order) { entities.persist(new Parcel()); }

                public long count() { return entities.createQuery("select count(p) from Parcel p", Long.class).getSingleResult(); }
            }

            @io.idempotent.junit.IdempotentTest class ShippingTest {
                @org.junit.jupiter.api.Test void isSafe(Shipping shipping) throws Exception {
                    io.idempotent.testkit.Retries.assertSafe(() -> shipping.ship("SO-7"), shipping::count);
                }
            }

            class Main {
                void main() {
                    var listener = new org.junit.platform.launcher.listeners.SummaryGeneratingListener();
                    var test = org.junit.platform.engine.discovery.DiscoverySelectors.selectClass("shop.ShippingTest");
                    LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(test).build(), listener);
                    listener.getSummary().getFailures().forEach(failure -> IO.println("Failed: " + failure.getException()));
                    IO.println("Passed: " + listener.getSummary().getTestsSucceededCount());
                    System.exit(0);
                }
            }
            """;

    @Test
    void ee11_passes() throws Exception {
        assertThat(run("3.2", KIT.stream())).contains("Passed: 1");
    }

    @Test
    void ee10_afterTheKit_passes() throws Exception {
        assertThat(run("3.0", Stream.concat(KIT.stream(), Stream.of(EE_10)))).contains("Passed: 1");
    }

    @Test
    void ee10_beforeTheKit_isNamedWithItsCure() throws Exception {
        Stream<String> libraries = Stream.concat(Stream.of(EE_10), KIT.stream().filter(jar -> !jar.matches(APIS)));

        assertThat(run("3.0", libraries).lines().filter(line -> line.startsWith("Failed: ")))
                .singleElement()
                .asString()
                .contains(
                        "older ones first, in jakarta.jakartaee-api.jar. List idempotent-junit before that dependency");
    }

    private String run(String jpaVersion, Stream<String> libraries) throws IOException, InterruptedException {
        Files.writeString(
                Files.createDirectory(folder.resolve("META-INF")).resolve("persistence.xml"),
                UNIT.formatted(jpaVersion));
        Page.compile(folder, List.of(source("Main", PROJECT)));
        String classPath = folder + File.pathSeparator + libraries.collect(Collectors.joining(File.pathSeparator));
        Path output = module.resolve("output.txt");
        new ProcessBuilder(Jdk.own().program("java"), "-XX:TieredStopAtLevel=1", "-cp", classPath, "shop.Main")
                .directory(module.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        return Files.readString(output);
    }
}
