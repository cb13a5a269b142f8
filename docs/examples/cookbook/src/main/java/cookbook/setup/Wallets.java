// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.setup;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;

@ApplicationScoped
public class Wallets {
    @Inject
    Ledger ledger;

    /** The user's app chooses the request's id. */
    @Transactional
    @Idempotent(name = "top-up-wallet", key = "#{requestId}", payload = "#{cents}", includePrincipal = true)
    public void topUp(String requestId, long cents) {
        ledger.add("top-up of " + cents);
    }
}
