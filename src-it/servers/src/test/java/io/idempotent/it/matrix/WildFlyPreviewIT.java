// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.Ear;
import io.idempotent.it.archive.Ee11Compiler;
import io.idempotent.it.archive.ShopWar;
import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.it.server.WildFlyServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/** Jakarta EE 11, on a server that rewrites {@code javax} names in the jars. {@link WildFlyIT} has the whole suite. */
@Tag("nightly")
@ExtendWith(MatrixReport.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WildFlyPreviewIT implements Reported {
    private final WildFlyServer server = new WildFlyServer("WildFly Preview", "wildfly-preview");
    private final Measured measured = new Measured();
    private final Deployment bookings = JakartaData.BY_HIBERNATE.annotatedCaller();

    @Override
    public ServerUnderTest server() {
        return server;
    }

    @Override
    public Measured measured() {
        return measured;
    }

    @BeforeAll
    void start() {
        measured.start(() -> server.start(Map.of(), List.of(bookings)));
    }

    @AfterAll
    void stop() {
        measured.memory(server.processes());
        server.close();
    }

    @Test
    @DisplayName("Jakarta Data")
    void repository() throws IOException {
        JakartaData.assertBooksOnce(new Http(server.address(bookings)));
        assertThat(server.log())
                .doesNotContain("IDEMPOTENT-395", "IDEMPOTENT-396 idempotent.datasource: is " + Shop.DATASOURCE);
        server.assertRejects(JakartaData.BY_HIBERNATE.annotatedRepository().war(), JakartaData.REJECTION);
    }

    @Test
    @DisplayName("browser client")
    void browserClient() {
        Deployment pages = new ShopWar("pages", "").withHttpModule().write();
        server.deploy(pages);

        assertThat(new Http(server.address(pages)).get("idempotent/fetch-once.js"))
                .contains("export async function fetchOnce");
        server.undeploy(pages);
    }

    @Test
    @DisplayName("EAR in the default layout")
    void defaultEarLayout() {
        Ear.assertDefaultLayoutDeduplicates(server, "java:jboss/datasources/ExampleDS");
    }

    @Test
    @DisplayName("batchlet without a scope refused")
    void batchletInAJar() throws IOException {
        Deployment job = new ShopWar("job", "")
                .jar("jobs.jar", Ee11Compiler.compile(List.of("-proc:none"), """
                        public class Closing extends jakarta.batch.api.AbstractBatchlet {
                            @io.idempotent.Idempotent(key = "closing")
                            public String process() { return "done"; }
                        }
                        """))
                .resource("META-INF/batch-jobs/day.xml", """
                        <job id="day" xmlns="https://jakarta.ee/xml/ns/jakartaee" version="2.0">
                          <step id="close"><batchlet ref="shop.Closing"/></step>
                        </job>
                        """)
                .write();

        server.assertRejects(job.war(), "IDEMPOTENT-165 shop.Closing");
    }
}
