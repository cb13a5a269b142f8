// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.time.LocalDate;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

@ApplicationScoped
public class OpenDays {
    @Inject
    DayClosing closing;

    public void closeBefore(LocalDate today) {
        for (int daysAgo = 3; daysAgo >= 1; daysAgo--) {
            closing.closeDay(today.minusDays(daysAgo));
        }
    }
}
