// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.List;

import io.idempotent.IdempotencyEvent;
import io.idempotent.Refusal;
import io.idempotent.internal.support.settings.LibraryVersion;
import io.idempotent.spi.Monitoring;

/** Logs the library's startup and the outcome of each call. No message contains the value of a key or a payload. */
public final class ActivityLog {
    private static final System.Logger LOG = System.getLogger("io.idempotent.activity");

    private ActivityLog() {}

    /** Logs the startup: one summary line at INFO level, and one line for each operation at DEBUG level. */
    public static void started(List<String> stores, List<Monitoring.Deployed> operations) {
        LOG.log(
                System.Logger.Level.INFO,
                "Idempotent " + LibraryVersion.COMPILED + " started with " + operations.size()
                        + (operations.size() == 1 ? " operation" : " operations") + ". Stores: "
                        + String.join("; ", stores));
        for (Monitoring.Deployed each : operations) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    () -> "Operation '" + each.operation() + "': key " + each.key() + ", store " + each.store()
                            + ", retention " + (each.retention().isZero() ? "until the next tick" : each.retention()));
        }
    }

    /** Logs a database that was opened after the summary had been logged. */
    public static void opened(String store) {
        LOG.log(System.Logger.Level.INFO, "Idempotent now also uses " + store);
    }

    /** Logs that records were deleted together with the data that they describe. */
    public static void deletedWithTables(int records) {
        LOG.log(
                System.Logger.Level.INFO,
                "JPA has dropped the application's tables, so Idempotent has deleted its finished records: " + records);
    }

    /** Logs the outcome of a call at DEBUG level. */
    public static void decided(IdempotencyEvent call) {
        LOG.log(
                System.Logger.Level.DEBUG,
                () -> "Operation '" + call.operation() + "': " + call.outcome()
                        + call.refusal()
                                .map(Refusal::name)
                                .or(call::errorType)
                                .map(reason -> " (" + reason + ")")
                                .orElse("")
                        + " in " + call.duration().toMillis() + " ms");
    }
}
