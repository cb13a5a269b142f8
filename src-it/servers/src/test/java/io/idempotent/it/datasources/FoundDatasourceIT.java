// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.idempotent.it.datasources.declared.Bare;
import io.idempotent.it.datasources.declared.Defining;
import io.idempotent.it.datasources.declared.FirstResource;
import io.idempotent.it.datasources.declared.Injecting;
import io.idempotent.it.datasources.declared.Producing;
import io.idempotent.it.matrix.ServerSuite;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application without settings gets the only datasource that it declares. On Quarkus and Helidon, {@code LoginsIT}
 * runs without that setting.
 */
@Tag("slow")
class FoundDatasourceIT {
    private static final String READY = "api/orders";

    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <data-source>
                <name>%s</name>
                <class-name>org.h2.jdbcx.JdbcDataSource</class-name>
                <url>jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1</url>
                <user>sa</user>
                <password>sa</password>
                <isolation-level>TRANSACTION_READ_COMMITTED</isolation-level>
              </data-source>
            </web-app>""";

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop"><jta-data-source>%s</jta-data-source></persistence-unit>
            </persistence>""";

    /** WildFly shows an application its H2 only on request. */
    private static final StringAsset MANIFEST =
            new StringAsset("Manifest-Version: 1.0\nDependencies: com.h2database.h2\n");

    @Test
    void payara() throws Exception {
        play(new PayaraMicroServer("Payara found"), List.of());
    }

    @Test
    @Tag("nightly")
    void glassFish() throws Exception {
        play(new GlassFishServer("GlassFish found"), List.of(ear()));
    }

    @Test
    void wildFly() throws Exception {
        play(new WildFlyServer("WildFly found", "wildfly"), List.of(ear()));
    }

    @Test
    @Tag("nightly")
    void openLiberty() throws Exception {
        play(new OpenLibertyServer("Liberty found"), List.of());
    }

    private static void play(ServerProcess server, List<Deployment> ears) throws Exception {
        try (server) {
            String provided =
                    server.provide(Pool.of(TestDatabase.POSTGRESQL, false, true).named("found"));
            WebArchive withUnit =
                    war("unit").addAsResource(new StringAsset(UNIT.formatted(provided)), "META-INF/persistence.xml");
            Map<Deployment, String> choices = new LinkedHashMap<>();
            choices.put(Deployment.of("unit", withUnit, READY), provided);
            choices.put(pack("injected", Injecting.class), Injecting.NAME);
            choices.put(pack("defined", Defining.class), Defining.NAME);
            choices.put(pack("produced", Producing.class), "default");
            choices.put(pack("bare", Bare.class), "java:comp/env/" + Bare.class.getName() + "/database");
            ears.forEach(ear -> choices.put(ear, Defining.NAME));
            List<Deployment> all = new ArrayList<>(choices.keySet());
            all.add(0, pack("two", Injecting.class, Defining.class).refused());
            all.add(0, pack("none").refused());
            server.start(Map.of(), all);

            choices.forEach((deployment, datasource) -> {
                assertDeduplicates(new Http(server.address(deployment)));
                assertThat(server.log()).contains("at " + datasource + ", chosen as the only datasource");
            });
            assertThat(server.log())
                    .contains("declares no datasource", "'" + Defining.NAME + "', and '" + Injecting.NAME + "'");
        }
    }

    private static void assertDeduplicates(Http http) {
        String key = ServerSuite.fresh();
        HttpResponse<byte[]> first = http.keyed("orders", key, "tea");

        ServerSuite.assertSameResponse(first, http.keyed("orders", key, "tea"), 200);
        assertThat(http.keyed("orders", ServerSuite.fresh(), "tea").body()).isNotEqualTo(first.body());
    }

    private static Deployment pack(String name, Class<?>... declaring) {
        return Deployment.of(name, war(name).addClasses(declaring), READY);
    }

    private static WebArchive war(String name) {
        return TestArchives.war(Libraries.own())
                .addClass(FirstResource.class)
                .setWebXML(new StringAsset(WEB_XML.formatted(Injecting.NAME, name)))
                .setManifest(MANIFEST);
    }

    private static Deployment ear() {
        WebArchive web =
                ShrinkWrap.create(WebArchive.class, "whole.war").addClasses(FirstResource.class, Defining.class);
        EnterpriseArchive ear = Libraries.own()
                .addTo(ShrinkWrap.create(EnterpriseArchive.class), "lib")
                .addAsModule(web.setManifest(MANIFEST))
                .setManifest(MANIFEST);
        return Deployment.of("whole", ear, READY);
    }
}
