// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.File;
import java.net.URL;
import java.util.Set;
import java.util.UUID;

import jakarta.inject.Inject;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.Entity;

import io.idempotent.testkit.Retries;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Arquillian runs these tests inside Payara Micro, in a copy of the WAR that has the test kit. */
@ExtendWith(ArquillianExtension.class)
class RetrySafetyIT {
    private static final Set<String> TABLES_OF_JOBS = Set.of("report");

    @ArquillianResource
    URL shop;

    @Inject
    Orders orders;

    @Inject
    Ledger ledger;

    @Deployment
    static WebArchive addTestKit() {
        return ShrinkWrap.createFromZipFile(WebArchive.class, new File("target/shop.war"))
                .addPackages(true, "io.idempotent.testkit");
    }

    @Test
    void transfer_isSafeToRetry() throws Exception {
        String key = UUID.randomUUID().toString();
        Retries.assertSafe(TABLES_OF_JOBS, () -> assertEquals(201, postTransfer(key)), () -> ledger.rows("bob"));
    }

    @Test
    void form_isSafeToRetry() throws Exception {
        OrderForm form = new OrderForm("ann", "tea", 10);
        Retries.assertSafe(TABLES_OF_JOBS, () -> orders.place("form-1", form), () -> ledger.rows("tea"));
    }

    private int postTransfer(String key) {
        try (Client client = ClientBuilder.newClient()) {
            return client.target("http://127.0.0.1:" + shop.getPort() + "/shop/api/transfers")
                    .request()
                    .header("Idempotency-Key", key)
                    .post(Entity.json("{\"to\": \"bob\", \"amount\": 10}"))
                    .getStatus();
        }
    }
}
