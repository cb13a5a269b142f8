// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.IOException;

import io.idempotent.it.server.Pool;
import io.idempotent.testing.Loopback;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.jboss.shrinkwrap.api.asset.Asset;
import org.jboss.shrinkwrap.api.asset.StringAsset;

/** A PostgreSQL of one test's own, which that test can stop. */
final class ShopDatabase implements AutoCloseable {
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <data-source>
                <name>java:app/jdbc/shop</name>
                <class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
                <url>%s</url>
                <user>postgres</user>
                <password>test</password>
                <max-pool-size>2</max-pool-size>
                <min-pool-size>0</min-pool-size>
              </data-source>
            </web-app>
            """;

    private final EmbeddedPostgres postgres;

    ShopDatabase() throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setPGStartupWait(Prometheus.LIMIT)
                .setServerConfig("listen_addresses", Loopback.HOST)
                .setServerConfig("synchronous_commit", "on")
                .start();
    }

    Pool pool() {
        return new Pool("shop", postgres.getJdbcUrl("postgres", "postgres"), false, false);
    }

    /** Returns a descriptor that defines the shop's datasource, with a pool of two connections. */
    Asset webXml() {
        return new StringAsset(WEB_XML.formatted(pool().urlInXml()));
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
