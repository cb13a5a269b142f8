// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;

@Singleton
public class ExportTimer {
    @Inject
    Exports exports;

    @Schedule(hour = "*", minute = "*", timezone = "UTC", persistent = false)
    @Idempotent(name = "export-timer", period = "schedule")
    public void tick() {
        exports.run();
    }
}
