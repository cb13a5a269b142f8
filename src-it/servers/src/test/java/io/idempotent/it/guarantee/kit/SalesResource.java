// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

@Path("sales")
@ApplicationScoped
public class SalesResource {
    @Inject
    Programs programs;

    @Transactional
    @Idempotent(
            name = "java",
            key = "#{id}",
            payload = {})
    public void sell(Program program, String id) {
        programs.run(program, id);
    }

    @POST
    @Path("HEADER")
    @Transactional
    @Idempotent(name = "header", type = KeyType.HEADER)
    public void sellByHeader(@QueryParam("program") Program program, @QueryParam("id") String id) {
        programs.run(program, id);
    }

    @POST
    @Path("TOKEN")
    @Transactional
    @Idempotent(name = "token", type = KeyType.TOKEN)
    public void sellByToken(@QueryParam("program") Program program, @QueryParam("id") String id) {
        programs.run(program, id);
    }

    @POST
    @Path("RECONCILE")
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Idempotent(name = "reconciled", type = KeyType.HEADER, recovery = Recovery.RECONCILE)
    public void sellReconciled(@QueryParam("program") Program program, @QueryParam("id") String id) {
        programs.run(program, id);
    }

    @ApplicationScoped
    @Reconciles("reconciled")
    public static class NothingHappened implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.didNotHappen("the sale has rolled back");
        }
    }
}
