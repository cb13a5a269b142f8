// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.time.Duration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.Ledger;
import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;

@ApplicationScoped
public class Feeds {
    @Inject
    Ledger ledger;

    @Inject
    Idempotency idempotency;

    /** Returns whether this call has run the job. */
    public boolean refresh(String feed) throws Exception {
        IdempotentOperation<Void> job = idempotency
                .operation("refresh-feed")
                .period(Duration.ofMinutes(5))
                .build();
        CallResult.Status status = job.key(feed).runWithStatus(() -> ledger.add("refreshed " + feed));
        return status == CallResult.Status.RAN;
    }
}
