// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.lang.System.Logger.Level;
import java.util.List;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timer;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

@Singleton
public class BranchTimer {
    @Inject
    BranchReports reports;

    @Schedule(hour = "*", timezone = "UTC", persistent = false)
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void tick(Timer timer) {
        for (String branch : List.of("north", "east", "south")) {
            try {
                reports.write(branch, timer);
            } catch (RuntimeException failure) {
                System.getLogger("reports").log(Level.ERROR, "The report failed for " + branch, failure);
            }
        }
    }
}
