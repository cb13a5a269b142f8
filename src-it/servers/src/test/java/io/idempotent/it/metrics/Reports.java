// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.Stateless;
import jakarta.ejb.Timer;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.it.archive.shop.Shop;

/** A scheduled job that hangs until a test releases it, and a slow query that keeps the pool busy. */
@Path("reports")
@Stateless
public class Reports {
    private static final CountDownLatch RELEASED = new CountDownLatch(1);

    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    @Schedule(hour = "*", minute = "*", second = "*/10", persistent = false)
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    @Idempotent(name = "report", period = "schedule")
    public void report(Timer timer) {
        try {
            RELEASED.await();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    @POST
    @Path("release")
    public void release() {
        RELEASED.countDown();
    }

    @POST
    @Path("query")
    public void query() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_sleep(1)");
        }
    }
}
