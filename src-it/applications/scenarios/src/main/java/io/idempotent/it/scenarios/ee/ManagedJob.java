// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;
import io.idempotent.it.scenarios.CheckedFailure;
import io.idempotent.it.scenarios.End;
import io.idempotent.it.scenarios.Work;

/** A job that runs for longer than its lease, on a thread of the server's scheduler. */
@ApplicationScoped
public class ManagedJob {
    @Inject
    Work work;

    /**
     * Leaves an effect, and waits at the key's gate.
     *
     * @param key of the job
     * @throws CheckedFailure never
     */
    @Transactional
    @Idempotent(name = "managed-job", key = "#{key}", whenSucceeded = WhenSucceeded.RUN_AGAIN, lease = "PT8S")
    public void run(String key) throws CheckedFailure {
        work.perform(key, "1", End.HELD);
    }
}
