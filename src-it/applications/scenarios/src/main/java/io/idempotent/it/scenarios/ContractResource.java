// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Implements a contract. */
@Path("contract")
@ApplicationScoped
public class ContractResource implements ContractApi {
    @Inject
    Work work;

    @Override
    @Transactional
    @Idempotent(name = "contract", type = KeyType.HEADER)
    public Receipt book(End end, String body) throws CheckedFailure {
        return work.perform(body, "1", end);
    }
}
