// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraAutodeployServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The library finds the application's name and its persistence units on each runtime. */
@Tag("slow")
class SharedTablesIT {
    private static final String READY = "api/parcels";
    private static final String TAKEN = "IDEMPOTENT-905 operation 'on-order'";
    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                %s
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/>
                </properties>
              </persistence-unit>
            </persistence>""";

    private final Pool pool = Pool.of(TestDatabase.POSTGRESQL, false, true).named("shared");

    @Test
    void payara() throws Exception {
        try (DroppingServer server = new PayaraAutodeployServer("Payara shared")) {
            play(server, true);
        }
    }

    @Test
    void wildFly() throws Exception {
        try (DroppingServer server = new WildFlyServer("WildFly shared", "wildfly")) {
            play(server, true);
        }
    }

    /** Here the unit names no datasource, and the server gives it one that is not the default. */
    @Test
    @Tag("nightly")
    void openLiberty() throws Exception {
        String jpa = "<jpa defaultJtaDataSourceJndiName=\"jdbc/" + pool.name() + "\"/>";
        try (DroppingServer server = new OpenLibertyServer("Liberty shared", jpa)) {
            play(server, false);
        }
    }

    @Test
    void quarkus() throws Exception {
        Deployment program = new Deployment("", Path.of(""), READY);
        for (int start = 0; start < 2; start++) {
            try (ServerUnderTest server = new QuarkusServer("Quarkus shared " + start, "restarts")) {
                server.start(Map.of("QUARKUS_DATASOURCE_JDBC_URL", pool.url()), List.of(program));
                assertShipsOnceAndLosesNoUpdate(new Http(server.address(program)));
                assertThat(server.log()).doesNotContain("IDEMPOTENT-");
            }
        }
        assertThat(
                        query(
                                "SELECT COUNT(*) FROM idempotency_series WHERE series LIKE '(application of on-order) %restarts'"))
                .isOne();
    }

    private void play(DroppingServer server, boolean namesDatasource) throws Exception {
        String datasource = server.provide(pool);
        String element = namesDatasource ? "<jta-data-source>" + datasource + "</jta-data-source>" : "";
        Deployment first = shipping("shipping-1", element);
        Deployment second = shipping("shipping-2", element);

        server.start(Map.of(), List.of(first));
        assertShipsOnceAndLosesNoUpdate(new Http(server.address(first)));
        server.undeploy(first);
        server.deploy(second);
        assertShipsOnceAndLosesNoUpdate(new Http(server.address(second)));
        assertThat(server.log()).doesNotContainPattern("IDEMPOTENT-(395|451|90)");

        WebArchive billing = TestArchives.war(Libraries.own(), "idempotent.datasource=" + datasource)
                .addClass(Invoices.class);
        server.copyIn(Deployment.of("billing", billing, ""));
        Eventually.holds(Duration.ofMinutes(2), () -> server.log().contains(TAKEN));
    }

    private static Deployment shipping(String name, String datasource) {
        WebArchive war = TestArchives.war(Libraries.own())
                .addAsResource(new StringAsset(UNIT.formatted(datasource)), "META-INF/persistence.xml");
        TestArchives.addClasses(war, BuildOutputs.program("quarkus/restarts/target/classes"), ".*\\.class");
        return Deployment.of(name, war, READY);
    }

    private void assertShipsOnceAndLosesNoUpdate(Http http) throws SQLException {
        assertThat(List.of(http.get("parcels/ship"), http.get("parcels/ship"))).containsOnly("shipped");
        assertThat(query("SELECT COUNT(*) FROM parcel WHERE id = 1")).isOne();

        for (int turn = 0; turn < 5; turn++) {
            assertThat(http.get("parcels/weigh")).isEqualTo("weighed");
            query("UPDATE parcel SET weight = weight + 1 WHERE id = 1 RETURNING weight");
        }
        assertThat(query("SELECT weight FROM parcel WHERE id = 1")).isEqualTo(10);
    }

    private long query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(pool.url());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }
}
