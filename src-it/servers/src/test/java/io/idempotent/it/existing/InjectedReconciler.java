// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.io.IOException;
import java.util.Objects;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Has a {@code @Resource} field, which the container injects on the library's background thread. */
@Dependent
@Reconciles("charge")
public class InjectedReconciler implements Reconciler {
    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource ledger;

    @Override
    public Verdict reconcile(DoubtfulAttempt attempt) {
        Objects.requireNonNull(ledger);
        return Verdict.happened("reconciled", "the ledger has the charge");
    }

    /** Leaves its call in doubt. */
    @ApplicationScoped
    public static class Provider {
        @Idempotent(name = "charge", key = "#{key}", recovery = Recovery.RECONCILE, lease = "3s")
        public String charge(String key) throws IOException {
            throw new IOException("The response is lost");
        }
    }

    /** Sends the same charge for each request. */
    @Path("charge")
    @RequestScoped
    public static class Charges {
        @Inject
        Provider provider;

        @POST
        public String charge() {
            try {
                return provider.charge("order");
            } catch (IOException expected) {
                return "in doubt";
            }
        }
    }
}
