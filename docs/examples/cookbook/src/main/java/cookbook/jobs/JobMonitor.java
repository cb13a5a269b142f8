// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;

@ApplicationScoped
public class JobMonitor {
    @Inject
    IdempotencyRecords records;

    public List<String> overdueJobs() {
        return records.jobs(100).stream()
                .filter(job -> job.state() == PeriodicJob.State.OVERDUE)
                .map(PeriodicJob::operation)
                .toList();
    }
}
