// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.Optional;

import io.idempotent.internal.server.liberty.OpenLiberty;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;

/** Finds the runtime's MicroProfile Metrics, or warns that it is unusable. This class also loads without that API. */
public final class MicroProfileMetricsLookup {
    private static final String SETTING = "idempotent.microprofile-metrics.enabled";

    /** This class is new in version 5. Earlier versions expose other names than those that the alerts ask for. */
    private static final String CLASS_OF_VERSION_5 = "org.eclipse.microprofile.metrics.annotation.RegistryScope";

    private MicroProfileMetricsLookup() {}

    /** Returns the publisher, or empty after a warning. Missing metrics never fail the deployment. */
    public static Optional<MicroProfileMetrics> find(ServerLookup server) {
        if (OpenLiberty.tagsMetricsByThread()) {
            warnOfAppName();
            return Optional.empty();
        }
        try {
            Optional<MicroProfileMetrics> found = ServerLookup.hasClass(CLASS_OF_VERSION_5)
                    ? MicroProfileMetrics.of(server, MicroProfileMetricsLookup::warnOfFailure)
                    : Optional.empty();
            if (found.isEmpty()) {
                warnOfAbsence();
            }
            return found;
        } catch (RuntimeException | LinkageError unusable) {
            warnOfFailure(unusable);
            return Optional.empty();
        }
    }

    private static void warnOfAppName() {
        Warnings.log(new Problem(
                Message.METRICS_TAGGED_BY_THREAD,
                SETTING,
                "has no effect, because Open Liberty rejects the metrics of background threads if mp.metrics.appName is"
                        + " set; remove mp.metrics.appName, or use OpenTelemetry if your own metrics need it"));
    }

    private static void warnOfAbsence() {
        Warnings.log(new Problem(
                Message.NO_MICROPROFILE_METRICS,
                SETTING,
                "has no effect, because the runtime does not provide MicroProfile Metrics 5. On Open Liberty, add the"
                        + " feature mpMetrics-5.1, and on Helidon, add helidon-microprofile-metrics. Otherwise remove"
                        + " the setting, and use OpenTelemetry or Micrometer (docs/operations/monitoring.md#metrics)."
                        + " If your WAR contains microprofile-metrics-api, give that dependency the scope provided"));
    }

    private static void warnOfFailure(Throwable cause) {
        Warnings.log(
                new Problem(
                        Message.UNUSABLE_METRIC_REGISTRY,
                        SETTING,
                        "no metrics are published to MicroProfile Metrics, because its registry failed. Enable the"
                                + " server's metrics service, and rename any metric of yours that begins with"
                                + " idempotent_. Otherwise remove the setting"),
                cause);
    }
}
