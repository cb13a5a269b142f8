// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.KeyedCall;

/** Begins the transaction before the call, as the container does for an EJB or a message-driven bean. */
@ApplicationScoped
public class TransactionalCaller {
    @Transactional(rollbackOn = Exception.class)
    public void run(KeyedCall.Action call) throws Exception {
        call.run();
    }
}
