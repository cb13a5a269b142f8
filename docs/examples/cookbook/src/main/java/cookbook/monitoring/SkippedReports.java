// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.monitoring;

import java.util.logging.Logger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;

/** Logs each run of the stock report that this node skips. */
@ApplicationScoped
public class SkippedReports {
    private static final Logger LOG = Logger.getLogger(SkippedReports.class.getName());

    void log(@Observes IdempotencyEvent event) {
        boolean isSkipped = event.outcome() == Outcome.REPLAYED || event.outcome() == Outcome.IN_PROGRESS;
        if (isSkipped && event.operation().equals("hourly-stock-report")) {
            LOG.info("This node skips the stock report: " + event.outcome());
        }
    }
}
