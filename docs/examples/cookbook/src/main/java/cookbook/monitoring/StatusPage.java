// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.monitoring;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;
import io.idempotent.spi.Monitoring;

/** Supplies the values of an application's own status page. */
@ApplicationScoped
public class StatusPage {
    @Inject
    IdempotencyRecords records;

    @Inject
    Monitoring monitoring;

    public List<PeriodicJob> overdueJobs() {
        List<PeriodicJob> jobs = records.jobs(100);
        return jobs.stream()
                .filter(job -> job.state() == PeriodicJob.State.OVERDUE)
                .toList();
    }

    public boolean isDatabaseUp() {
        return monitoring.stores().get("database") == Monitoring.State.UP;
    }
}
