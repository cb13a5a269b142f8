// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** A call that only background work brings to an end. */
@Path("charges/{key}")
@Produces("text/plain")
@ApplicationScoped
public class Charges {
    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    /** Runs until its lease has been renewed, and is then in doubt. */
    @POST
    @Idempotent(name = "charge", key = "#{key}", lease = "PT9S", recovery = Recovery.RECONCILE)
    public String charge(@PathParam("key") String key) throws SQLException {
        while (Ledger.count(database, "idempotency_lease") == 0) {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        throw new IllegalStateException("The payment provider's response is lost");
    }

    public long booked() throws SQLException {
        return Ledger.count(database, "ledger");
    }

    /** Reads the database in the background. */
    @ApplicationScoped
    @Reconciles("charge")
    public static class Provider implements Reconciler {
        @Inject
        Charges charges;

        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) throws SQLException {
            return Verdict.happened("reconciled", charges.booked() + " rows");
        }
    }
}
