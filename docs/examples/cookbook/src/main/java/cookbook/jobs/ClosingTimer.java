// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.time.LocalDate;
import java.time.ZoneOffset;

import jakarta.ejb.Schedule;
import jakarta.ejb.Stateless;
import jakarta.ejb.Timer;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

@Stateless
public class ClosingTimer {
    @Inject
    ClosingAttempts attempts;

    @Schedule(hour = "8", minute = "0,5,10,15", timezone = "UTC", persistent = false)
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void tick(Timer timer) {
        attempts.attempt(LocalDate.now(ZoneOffset.UTC).minusDays(1), timer);
    }
}
