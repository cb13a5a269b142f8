// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.locks.levels.LevelResource;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * On each server that the manual names, a joining lock on MariaDB is rejected with that server's setting, and runs once
 * the pool has it. The lock is stored in the database, or in memory, which makes the library ask a declared datasource.
 */
@Tag("slow")
class LockLevelsIT {
    private static final String READY = "api/level";
    private static final String MEMORY = "idempotent.store=memory";

    private static final String WEB = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <resource-ref>
                <res-ref-name>%s</res-ref-name>
                <res-type>javax.sql.DataSource</res-type>
                <res-auth>Container</res-auth>
                <lookup-name>%s</lookup-name>
              </resource-ref>
            </web-app>""";

    @Test
    void payara() throws Exception {
        play(KeptServer.payara(), "transaction-isolation-level=read-committed");
    }

    @Test
    @Tag("nightly")
    void glassFish() throws Exception {
        play(new GlassFishServer("GlassFish levels"), "transaction-isolation-level=read-committed");
    }

    @Test
    void wildFly() throws Exception {
        play(KeptServer.wildFly(), "<transaction-isolation>TRANSACTION_READ_COMMITTED</transaction-isolation>");
    }

    @Test
    @Tag("nightly")
    void openLiberty() throws Exception {
        play(new OpenLibertyServer("Liberty levels"), "isolationLevel=\"TRANSACTION_READ_COMMITTED\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"IDEMPOTENT_DATASOURCE=default", "IDEMPOTENT_STORE=memory"})
    void quarkus(String store) throws Exception {
        Deployment program = new Deployment("", Path.of(""), READY);
        String[] nameAndValue = store.split("=", 2);
        Map<String, String> environment = new HashMap<>(Map.of(nameAndValue[0], nameAndValue[1]));
        environment.put(
                "QUARKUS_DATASOURCE_JDBC_URL", newPool("quarkus").url().replace("jdbc:mysql:", "jdbc:mariadb:"));
        try (ServerUnderTest server = new QuarkusServer("Quarkus levels", "locks")) {
            server.start(environment, List.of(program));
            assertRejected(
                    new Http(server.address(program)),
                    "quarkus.datasource.jdbc.transaction-isolation-level=read-committed");
        }
        environment.put("QUARKUS_DATASOURCE_JDBC_TRANSACTION_ISOLATION_LEVEL", "read-committed");
        try (ServerUnderTest server = new QuarkusServer("Quarkus levels committed", "locks")) {
            server.start(environment, List.of(program));
            assertRuns(new Http(server.address(program)));
        }
    }

    private static void play(ServerUnderTest server, String setting) throws Exception {
        try (server) {
            String usual = server.provide(newPool("usual").with(Pool.Option.REPEATABLE_READ));
            String committed = server.provide(newPool("committed").with(Pool.Option.READ_COMMITTED));
            List<Deployment> wars = List.of(
                    pack("usual", usual, "idempotent.datasource=" + usual),
                    pack("usual-memory", usual, MEMORY),
                    pack("committed", committed, "idempotent.datasource=" + committed),
                    pack("committed-memory", committed, MEMORY));
            server.start(Map.of(), wars);
            for (Deployment war : wars) {
                Http http = new Http(server.address(war));
                if (war.name().startsWith("usual")) {
                    assertRejected(http, setting);
                } else {
                    assertRuns(http);
                }
                assertThat(Http.text(http.call("level/ejb"))).as(war.name()).isEqualTo("1");
            }
        }
    }

    private static void assertRejected(Http http, String setting) {
        assertThat(Http.text(http.call("level/joined")))
                .contains("IDEMPOTENT-735", "REPEATABLE READ", setting, "REQUIRES_NEW");
        assertThat(Http.text(http.call("level/apart"))).isEqualTo("2");
    }

    private static void assertRuns(Http http) {
        assertThat(Http.text(http.call("level/joined"))).isEqualTo("2");
    }

    private static Pool newPool(String name) throws SQLException {
        Pool pool = Pool.of(TestDatabase.MARIADB, false, true).named(name);
        try (Connection connection = DriverManager.getConnection(pool.url());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE counter (total INTEGER)");
            statement.execute("INSERT INTO counter VALUES (0)");
        }
        return pool;
    }

    private static Deployment pack(String name, String datasource, String store) throws IOException {
        WebArchive war = TestArchives.war(Libraries.core(), store)
                .addClass(Shop.class)
                .addPackage(LevelResource.class.getPackage())
                .setWebXML(new StringAsset(WEB.formatted(LevelResource.DATASOURCE, datasource)));
        return Deployment.of(name, war, READY);
    }
}
