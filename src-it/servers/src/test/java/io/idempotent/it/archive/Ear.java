// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;

import jakarta.json.Json;

import io.idempotent.it.archive.module.OrderDesk;
import io.idempotent.it.archive.module.PaymentDesk;
import io.idempotent.it.archive.module.Payments;
import io.idempotent.it.matrix.ServerSuite;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Release;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;

import static org.assertj.core.api.Assertions.assertThat;

/** Enterprise archives in the layouts that applications use. */
public final class Ear {
    private static final String SETTINGS = """
            idempotent.datasource=java:jboss/datasources/ExampleDS
            idempotent.http.allow-anonymous=true
            """;

    private Ear() {}

    /**
     * One with the library in its lib directory, for all modules.
     *
     * @param name of the archive and its web module
     * @param classes of the web module
     */
    public static Path write(String name, Class<?>... classes) {
        EnterpriseArchive ear = withLib(Libraries.ownAndRedisson(), SETTINGS)
                .addAsModule(ShrinkWrap.create(WebArchive.class, name + ".war").addClasses(classes));
        return Deployment.of(name, ear, "").war();
    }

    private static EnterpriseArchive withLib(Libraries libraries, String settings) {
        return libraries
                .addTo(ShrinkWrap.create(EnterpriseArchive.class), "lib")
                .addAsLibrary(ShrinkWrap.create(JavaArchive.class, "settings.jar")
                        .addAsResource(TestArchives.settings(settings), TestArchives.SETTINGS));
    }

    /** Returns an EAR with the library in its lib directory, and the resources of {@link Checkouts} in its WAR. */
    public static Deployment ofCheckouts(String name, String datasource) {
        WebArchive web = ShrinkWrap.create(WebArchive.class, name + ".war");
        for (String jar : List.of("scenarios.jar", "scenarios-ee.jar")) {
            TestArchives.addClasses(
                    web, BuildOutputs.file(jar), ".*/(\\w*Checkout.*|Effect\\w+|Database|Scenarios)\\.class");
        }
        return Deployment.of(
                name, withLib(Libraries.own(), settingsWithoutRedis(datasource)).addAsModule(web), "api/effects/none");
    }

    /** One whose web module alone has the library, and whose EJB jar has idempotent beans. */
    public static Path writeWithoutLib(String name, JavaArchive ejbJar, Class<?>... classes) {
        WebArchive web = ShrinkWrap.create(WebArchive.class, name + ".war")
                .merge(TestArchives.war(Libraries.ownAndRedisson(), SETTINGS))
                .addClasses(classes);
        return Deployment.of(name, ShrinkWrap.create(EnterpriseArchive.class).addAsModules(web, ejbJar), "")
                .war();
    }

    /** Returns an EAR with two WARs, each of which has its own copy of the library. The first has the EAR's name. */
    public static Deployment withTwoCopies(String name) {
        EnterpriseArchive ear = ShrinkWrap.create(EnterpriseArchive.class);
        for (String module : List.of(name, name + "-second")) {
            ear.addAsModule(ShrinkWrap.create(WebArchive.class, module + ".war")
                    .merge(TestArchives.war(Libraries.own(), settingsWithoutRedis("java:comp/DefaultDataSource")))
                    .addClass(OrderDesk.class));
        }
        return Deployment.of(name, ear, "api/orders");
    }

    /** A WAR with the {@link OrderDesk}, in which one of the library's two jars is that of the previous release. */
    public static Deployment warWithReleased(String module) {
        Libraries others =
                Libraries.ofSample("(?!" + module + ")idempotent-(cdi|jaxrs).*").and(Libraries.redisson());
        WebArchive war = TestArchives.war(others, SETTINGS)
                .addAsLibrary(Release.previous().jar(module).toFile())
                .addClass(OrderDesk.class);
        return Deployment.of("older-" + module, war, "api/orders");
    }

    /** What the WAR of {@link #inDefaultLayout} contains. */
    public enum WebModule {
        /** No jars, as under {@code skinnyWars}. */
        SKINNY,
        /** Its own copy of the library. */
        FAT
    }

    /** As maven-ear-plugin builds it: the jars in the root, and in each module's {@code Class-Path}. The EJB jar has the settings. */
    public static Deployment inDefaultLayout(String name, String datasource, WebModule kind, Class<?>... ofWar) {
        Libraries libraries = Libraries.own();
        StringAsset manifest = new StringAsset("Manifest-Version: 1.0\nClass-Path: "
                + String.join("\n  ", libraries.jars().keySet()) + '\n');
        JavaArchive logic = ShrinkWrap.create(JavaArchive.class, "logic.jar")
                .addClass(Payments.class)
                .addAsResource(TestArchives.settings(settingsWithoutRedis(datasource)), TestArchives.SETTINGS)
                .setManifest(manifest);
        WebArchive web = ShrinkWrap.create(WebArchive.class, "web.war")
                .addClasses(OrderDesk.class, PaymentDesk.class)
                .addClasses(ofWar)
                .setManifest(manifest);
        if (kind == WebModule.FAT) {
            libraries.addTo(web);
        }
        EnterpriseArchive ear =
                libraries.addTo(ShrinkWrap.create(EnterpriseArchive.class), "/").addAsModules(logic, web);
        ear.setApplicationXML(new StringAsset("""
                <application xmlns="https://jakarta.ee/xml/ns/jakartaee" version="10">
                  <module><ejb>logic.jar</ejb></module>
                  <module><web><web-uri>web.war</web-uri><context-root>/%s</context-root></web></module>
                </application>
                """.formatted(name)));
        return Deployment.of(name, ear, "api/orders");
    }

    /** Deploys that layout, and retries a request and a call of the EJB. */
    public static void assertDefaultLayoutDeduplicates(DroppingServer server, String datasource) {
        Deployment skinny = inDefaultLayout("skinny", datasource, WebModule.SKINNY);
        server.deploy(skinny);
        Http http = new Http(server.address(skinny));
        String key = ServerSuite.fresh();

        ServerSuite.assertSameResponse(http.keyed("orders", key, key), http.keyed("orders", key, key), 200);
        ServerSuite.assertSameResponse(http.call("payments/" + key), http.call("payments/" + key), 200);
        server.openApiPath()
                .ifPresent(path -> assertThat(Json.createReader(new StringReader(http.get(path + "?format=JSON")))
                                .readObject()
                                .getJsonObject("paths")
                                .getJsonObject("/skinny/api/orders")
                                .toString())
                        .contains("Idempotency-Key"));
        server.undeploy(skinny);
    }

    /** These settings take precedence over the server's environment, which names a Redis. */
    private static String settingsWithoutRedis(String datasource) {
        return """
                config_ordinal=1000
                idempotent.redis.address=\\\s
                idempotent.http.allow-anonymous=true
                idempotent.datasource=""" + datasource;
    }
}
