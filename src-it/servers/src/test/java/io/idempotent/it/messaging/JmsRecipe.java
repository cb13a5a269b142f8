// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.messaging;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.idempotent.it.archive.ShopWar;
import io.idempotent.it.archive.shop.MigratingSingleton;
import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.archive.shop.Transfers;
import io.idempotent.it.server.DatabaseOutage;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.H2Server;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Page;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the JMS listener of the manual on WildFly, with the page's redelivery delay, through an outage of the database. */
public final class JmsRecipe {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int TRANSFERS = 3;

    private static final String LEDGER = """
            package shop;

            @jakarta.enterprise.context.ApplicationScoped
            public class Ledger {
                @jakarta.inject.Inject %s transfers;

                public void add(String number, java.math.BigDecimal amount) {
                    transfers.book(number);
                }
            }
            """.formatted(Transfers.class.getName());

    /** A datasource in web.xml cannot validate its connections. These have no XA. */
    private static final String POOL = """
            <datasources xmlns="http://www.jboss.org/ironjacamar/schema">
              <datasource jndi-name="java:/jdbc/transfers" pool-name="transfers">
                <connection-url>%s</connection-url>
                <driver>h2</driver>
                <validation>
                  <check-valid-connection-sql>SELECT 1</check-valid-connection-sql>
                  <validate-on-match>true</validate-on-match>
                </validation>
              </datasource>
              <datasource jndi-name="java:/jdbc/down" pool-name="down">
                <connection-url>jdbc:h2:mem:down;IFEXISTS=TRUE</connection-url>
                <driver>h2</driver>
              </datasource>
            </datasources>
            """;

    /** Without the dialect, a second database that is down fails the deployment (several-datasources.md). */
    private static final String UNITS = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="transfers">
                <jta-data-source>java:/jdbc/transfers</jta-data-source>
                <properties>
                  <property name="wildfly.jpa.twophasebootstrap" value="false"/>
                </properties>
              </persistence-unit>
              <persistence-unit name="down">
                <jta-data-source>java:/jdbc/down</jta-data-source>
                <properties>
                  <property name="wildfly.jpa.twophasebootstrap" value="false"/>
                  <property name="hibernate.dialect" value="org.hibernate.dialect.H2Dialect"/>
                </properties>
              </persistence-unit>
            </persistence>
            """;

    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <resource-ref>
                <res-ref-name>%s</res-ref-name>
                <res-type>javax.sql.DataSource</res-type>
                <lookup-name>java:/jdbc/transfers</lookup-name>
              </resource-ref>
            </web-app>
            """.formatted(Shop.DATASOURCE);

    private JmsRecipe() {}

    public static void assertSurvivesAnOutage(DroppingServer server, int deliveryLimit, Path folder) throws Exception {
        H2Server database = H2Server.start("transfers");
        try (DatabaseOutage outage = new DatabaseOutage(database)) {
            Deployment war = war(outage.url(), folder);
            server.deploy(war);
            Http http = new Http(server.address(war));
            http.call("transfers/T-0/5");
            awaitAtLeast(http, "booked", 1);

            outage.beginAt("INSERT INTO ledger");
            for (int number = 1; number <= TRANSFERS; number++) {
                http.call("transfers/T-" + number + "/5");
            }
            awaitAtLeast(http, "unavailable", TRANSFERS * deliveryLimit + 1);
            outage.end();
            awaitAtLeast(http, "booked", TRANSFERS + 1);
            assertThat(count(http, "dead")).isZero();

            // A reused number still ends in the dead letter queue, but only after delayed redeliveries.
            long sent = System.nanoTime();
            http.call("transfers/T-1/6");
            awaitAtLeast(http, "dead", 1);
            assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThan(Duration.ofSeconds(deliveryLimit - 1));
            http.call("transfers/binary");
            awaitAtLeast(http, "dead", 2);
            assertThat(count(http, "booked")).isEqualTo(TRANSFERS + 1);
            server.undeploy(war);
        } finally {
            database.process().close();
        }
    }

    private static Deployment war(String url, Path folder) throws Exception {
        Page.compiled(
                folder,
                Page.of("tasks/message-consumer.md", "TransferListener"),
                Page.ofSources("docs/examples/quarkus-kafka/src/main/java/transfers", "TransferDesk", "Transfer"),
                Page.ofJava(LEDGER));
        ShopWar war = new ShopWar("transfers", "")
                .with(MigratingSingleton.class, Transfers.class)
                .file("WEB-INF/transfers-ds.xml", POOL.formatted(url))
                .resource("META-INF/persistence.xml", UNITS)
                .file("WEB-INF/web.xml", WEB_XML);
        for (String type : List.of("TransferListener", "TransferDesk", "Transfer", "Ledger")) {
            war.with(folder, "shop/" + type + ".class");
        }
        return war.write();
    }

    private static void awaitAtLeast(Http http, String counter, int expected) {
        Eventually.becomesTrue(LIMIT, () -> count(http, counter) >= expected);
        assertThat(count(http, counter)).as(counter).isGreaterThanOrEqualTo(expected);
    }

    private static int count(Http http, String counter) {
        return Integer.parseInt(http.get("transfers/" + counter));
    }
}
