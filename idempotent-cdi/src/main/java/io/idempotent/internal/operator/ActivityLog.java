// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.idempotent.IdempotencyEvent;
import io.idempotent.Refusal;
import io.idempotent.spi.Monitoring;

/** Logs the library's startup and the outcome of each call. No message contains the value of a key or a payload. */
public final class ActivityLog {
    private static final System.Logger LOG = System.getLogger("io.idempotent.activity");
    private static final String UNKNOWN_VERSION = "(unknown version)";

    private ActivityLog() {}

    /** Logs the startup: one summary line at INFO level, and one line for each operation at DEBUG level. */
    public static void started(List<String> stores, List<Monitoring.Deployed> operations) {
        LOG.log(
                System.Logger.Level.INFO,
                "Idempotent " + readVersion() + " started with " + operations.size()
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

    /**
     * Reads the library's version from a resource. The manifest cannot be used, because an uber-jar has the
     * application's manifest.
     */
    private static String readVersion() {
        try (InputStream file = ActivityLog.class.getResourceAsStream("version.txt")) {
            return file == null ? UNKNOWN_VERSION : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            return UNKNOWN_VERSION;
        }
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
