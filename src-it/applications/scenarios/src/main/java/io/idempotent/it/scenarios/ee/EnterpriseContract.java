// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.it.scenarios.CheckedFailure;
import io.idempotent.it.scenarios.End;
import io.idempotent.it.scenarios.Receipt;
import io.idempotent.it.scenarios.Work;

/**
 * An EJB that implements a contract. CDI knows it by that interface alone. Payara and GlassFish run it without a
 * transaction, so it must name a recovery.
 */
@Path("enterprise-contract")
@Stateless
public class EnterpriseContract implements EnterpriseApi {
    @Inject
    Work work;

    @Override
    @Idempotent(name = "enterprise-contract", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Receipt book(End end, String body) throws CheckedFailure {
        return work.perform(body, "1", end);
    }
}
