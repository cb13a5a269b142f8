// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import jakarta.json.Json;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.archive.Ear;
import io.idempotent.it.archive.ShopWar;
import io.idempotent.it.archive.module.Listener;
import io.idempotent.it.archive.module.OrderDesk;
import io.idempotent.it.archive.module.Payments;
import io.idempotent.it.archive.module.Refunds;
import io.idempotent.it.archive.module.Tenants;
import io.idempotent.it.archive.shop.Entries;
import io.idempotent.it.archive.shop.Entry;
import io.idempotent.it.archive.shop.MigratingSingleton;
import io.idempotent.it.archive.shop.RequestTenant;
import io.idempotent.it.archive.shop.SchemaConnections;
import io.idempotent.it.archive.shop.SharedEntry;
import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.jobs.TwoNodes;
import io.idempotent.it.messaging.JmsRecipe;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Page;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The suite, and what needs a full profile: messages, and timers on two nodes. */
@Tag("smoke")
@Order(1)
class WildFlyIT extends RedeploySuite {
    private static final String DEFAULT_DATABASE = "java:jboss/datasources/ExampleDS";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** WildFly's own: after so many deliveries a message is in the dead letter queue. */
    private static final int DELIVERY_LIMIT = 10;

    private static final String MULTI_TENANT_UNIT =
            """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <properties>
                  <property name="hibernate.multi_tenant_connection_provider" value="%s"/>
                  <property name="hibernate.tenant_identifier_resolver" value="%s"/>
                  <property name="hibernate.dialect" value="org.hibernate.dialect.H2Dialect"/>
                  <property name="hibernate.boot.allow_jdbc_metadata_access" value="false"/>
                </properties>
              </persistence-unit>
            </persistence>
            """.formatted(SchemaConnections.class.getName(), RequestTenant.class.getName());

    WildFlyIT() {
        super(new WildFlyServer("WildFly", "wildfly"), Applications.wars());
    }

    @Test
    @Order(9)
    @DisplayName("messages")
    void messages() {
        Deployment messages = Applications.scenarios("messages", "scenarios-jms.jar");
        server().deploy(messages);
        Http http = new Http(server().address(messages));

        redeliveredAfterRollback_hasOneEffect(http);
        inProgress_burnsNoDelivery(http);
        inProgressWithoutCare_burnsThemAll(http);
        server().undeploy(messages);
    }

    @Test
    @Order(9)
    @DisplayName("messages in a database outage")
    @Tag("slow")
    void messagesInAnOutage(@TempDir Path documented) throws Exception {
        JmsRecipe.assertSurvivesAnOutage(server(), DELIVERY_LIMIT, documented);
    }

    private static void redeliveredAfterRollback_hasOneEffect(Http http) {
        String key = fresh();
        send(http, "UNCHECKED_FIRST", key, false);
        awaitCount(http, key, "done=1 ");
        send(http, "NORMAL", key, false);
        awaitCount(http, key, "done=2 ");

        assertThat(http.effects(key)).isEqualTo(1);
        assertThat(http.get("messages/" + key)).endsWith("mostDeliveries=2");
    }

    /** Longer in progress than the limit lasts if each attempt were a delivery. */
    private static void inProgress_burnsNoDelivery(Http http) {
        String key = fresh();
        CompletableFuture<HttpResponse<byte[]>> running = http.callLater("parameter/HELD/" + key + "?amount=1");
        http.awaitGate(key);
        send(http, "NORMAL", key, false);
        assertThat(Eventually.becomesTrue(LIMIT, () -> timesPutBack(http, key) >= DELIVERY_LIMIT + 2))
                .as("put back more often than the limit")
                .isTrue();
        http.openGate(key);
        awaitCount(http, key, "done=1 ");

        assertThat(running.join().statusCode()).isEqualTo(200);
        assertThat(http.effects(key)).isEqualTo(1);
        assertThat(http.get("messages/" + key)).endsWith("mostDeliveries=1");
    }

    /** What happens to a consumer that lets the refusal roll back: the message is lost to the dead letter queue. */
    private static void inProgressWithoutCare_burnsThemAll(Http http) {
        String key = fresh();
        CompletableFuture<HttpResponse<byte[]>> running = http.callLater("parameter/HELD/" + key + "?amount=1");
        http.awaitGate(key);
        send(http, "NORMAL", key, true);
        awaitCount(http, key, "mostDeliveries=" + DELIVERY_LIMIT);
        http.openGate(key);

        assertThat(running.join().statusCode()).isEqualTo(200);
        assertThat(http.get("messages/" + key)).startsWith("done=0 ");
    }

    private static void send(Http http, String end, String key, boolean impatient) {
        assertThat(http.call("messages/" + end + '/' + key + "?impatient=" + impatient)
                        .statusCode())
                .isEqualTo(204);
    }

    private static int timesPutBack(Http http, String key) {
        return Integer.parseInt(http.get("messages/" + key).replaceFirst(".* putBack=(\\d+) .*", "$1"));
    }

    private static void awaitCount(Http http, String key, String part) {
        assertThat(Eventually.becomesTrue(
                        LIMIT, () -> http.get("messages/" + key).contains(part)))
                .as(part + " in " + http.get("messages/" + key))
                .isTrue();
    }

    /** With the resolver of the manual. */
    @Test
    @Order(9)
    @DisplayName("Hibernate's schema per tenant")
    void schemaPerTenant(@TempDir Path documented) throws Exception {
        Page.compiled(documented, Page.snippet("HibernateTenants"));
        Deployment tenants = new ShopWar("tenants", "idempotent.sql.schema-name=PUBLIC")
                .with(
                        MigratingSingleton.class,
                        Entry.class,
                        Entries.class,
                        RequestTenant.class,
                        SchemaConnections.class)
                .with(documented, "shop/HibernateTenants.class")
                .resource("META-INF/persistence.xml", MULTI_TENANT_UNIT)
                .migration("V2__tenants.sql", """
                        CREATE SCHEMA a; CREATE TABLE a.entry (id UUID PRIMARY KEY);
                        CREATE SCHEMA b; CREATE TABLE b.entry (id UUID PRIMARY KEY);
                        """)
                .write();
        server().deploy(tenants);
        SchemaPerTenant.play(new Http(server().address(tenants)));
        server().undeploy(tenants);
    }

    /** Only an annotation shows that the unit is multi-tenant. */
    @Test
    @Order(9)
    @DisplayName("tenants without a resolver")
    void tenantsWithoutResolver() throws IOException {
        Deployment tenants = new ShopWar("no-resolver", "")
                .with(SharedEntry.class)
                .resource("META-INF/persistence.xml", MULTI_TENANT_UNIT.replaceAll(".*tenant.*", ""))
                .write();
        server().assertRejects(tenants.war(), "IDEMPOTENT-262");
        assertThat(server().log()).containsPattern("IDEMPOTENT-262 .*TenantId in .*SharedEntry");
    }

    /** Two deployments are two nodes: each has a library of its own, and they share the database and Redis. */
    @Test
    @Order(9)
    @DisplayName("timer on two nodes")
    @Tag("slow")
    void timer() {
        Deployment one = Applications.scenarios("node-one", "scenarios-jobs.jar");
        Deployment two = Applications.scenarios("node-two", "scenarios-jobs.jar");
        server().deploy(one);
        server().deploy(two);
        new TwoNodes(server(), one, two).playTimers();
        server().undeploy(one);
        server().undeploy(two);
    }

    /** In the lib directory of an enterprise archive, whose web modules it does not see. */
    @Test
    @Order(9)
    @DisplayName("library of all modules")
    void libraryOfAllModules() throws Exception {
        Deployment shared = new Deployment("shared", Ear.write("shared", OrderDesk.class), "api/orders");
        server().deploy(shared);
        Http http = new Http(server().address(shared));
        String key = fresh();
        assertSameResponse(http.keyed("orders", key, key), http.keyed("orders", key, key), 200);
        assertThat(Json.createReader(new StringReader(http.get("/openapi?format=JSON")))
                        .readObject()
                        .getJsonObject("paths")
                        .getJsonObject("/shared/api/orders")
                        .toString())
                .contains("Idempotency-Key");
        server().undeploy(shared);

        server().assertRejects(
                        Ear.write("unseen", OrderDesk.class, Tenants.class),
                        "IDEMPOTENT-208 " + TenantResolver.class.getName());
    }

    @Test
    @Order(9)
    @DisplayName("jars of different versions")
    void jarsOfDifferentVersions() throws Exception {
        server().assertRejects(Ear.warWithReleased("idempotent-cdi").war(), "IDEMPOTENT-398");
        server().assertRejects(Ear.warWithReleased("idempotent-jaxrs-filter").war(), "IDEMPOTENT-398");
    }

    @Test
    @Order(9)
    @DisplayName("EJB jar without the library refused")
    void ejbJarWithoutTheLibrary() throws Exception {
        JavaArchive beans =
                ShrinkWrap.create(JavaArchive.class, "beans.jar").addClasses(Listener.class, Payments.class);

        server().assertRejects(
                        Ear.writeWithoutLib("blind", beans, OrderDesk.class),
                        "IDEMPOTENT-209 " + Payments.class.getName());
        assertThat(server().log())
                .as("among the errors, which begin a line")
                .contains("\nIDEMPOTENT-209 " + Listener.class.getName());
    }

    @Test
    @Order(9)
    @DisplayName("EAR in the default layout")
    void defaultEarLayout() throws Exception {
        Ear.assertDefaultLayoutDeduplicates(server(), DEFAULT_DATABASE);
        Deployment late =
                Ear.inDefaultLayout("late", DEFAULT_DATABASE, Ear.WebModule.SKINNY, Refunds.class.getNestMembers());
        server().assertRejects(late.war(), "IDEMPOTENT-158");
        assertThat(server().log().lines().filter(line -> line.matches(".*IDEMPOTENT-15\\d .*\\.module\\..*")))
                .isNotEmpty()
                .allMatch(line -> line.contains("IDEMPOTENT-158 " + Refunds.class.getName()));
        server().assertRejects(
                        Ear.inDefaultLayout("fat", DEFAULT_DATABASE, Ear.WebModule.FAT)
                                .war(),
                        "IDEMPOTENT-394 " + Payments.class.getName());
    }

    @Test
    @Order(9)
    @DisplayName("rollback of a resource's transaction in an EAR")
    void rollbackCheckInAnEar() {
        Checkouts.assertInAnEar(server(), DEFAULT_DATABASE);
    }

    /** The application's datasource has XA, so its calls would commit together with records that a restart loses. */
    @Test
    @Order(9)
    @DisplayName("records in the wrong database")
    void secondDatasource() throws IOException {
        Deployment wrong = new ShopWar("second", "idempotent.datasource=" + DEFAULT_DATABASE)
                .resource("META-INF/persistence.xml", JakartaData.UNIT)
                .write();
        int before = server().log().length();
        server().assertRejects(wrong.war(), "IDEMPOTENT-395");

        assertThat(server().log().substring(before)).containsPattern("IDEMPOTENT-395 .* data is in " + Shop.DATASOURCE);
    }
}
