// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Works in a transaction that other code has begun, and leaves its commit to {@link CommitInterceptor}. */
@ApplicationScoped
public class Samples {
    @Inject
    Ledger ledger;

    @Commits
    @Transactional(Transactional.TxType.MANDATORY)
    @Idempotent(name = "register-sample", key = "#{sample}")
    public String register(String sample) {
        ledger.add(sample);
        return UUID.randomUUID().toString();
    }
}
