// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.lang.System.Logger.Level;
import java.time.LocalDate;

import jakarta.ejb.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;

/** Makes one attempt per tick in the whole cluster, whether that attempt succeeds or fails. */
@ApplicationScoped
public class ClosingAttempts {
    @Inject
    DayClosing closing;

    @Idempotent(name = "close-day-attempt", key = "attempt", period = "schedule")
    public void attempt(LocalDate day, Timer timer) {
        try {
            closing.closeDay(day);
        } catch (RuntimeException failure) {
            System.getLogger("closing").log(Level.ERROR, "An attempt to close " + day + " failed", failure);
        }
    }
}
