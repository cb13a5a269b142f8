// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.liberty;

import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Recognizes a setup in which Open Liberty cannot take metrics from a background thread.
 *
 * <p>Products: Open Liberty 26.0. Test: {@code MetricsIT}.
 */
public final class OpenLiberty {
    private OpenLiberty() {}

    /**
     * Returns whether the server adds the tag of {@code mp.metrics.appName} to a series only on the application's own
     * threads. It then rejects the series of a background thread, and a removal on such a thread breaks {@code /metrics}.
     * A context from the {@code ContextService} is no cure, because applying it during startup fails the deployment.
     */
    public static boolean tagsMetricsByThread() {
        return System.getProperty("wlp.install.dir") != null
                && ConfigProvider.getConfig()
                        .getOptionalValue("mp.metrics.appName", String.class)
                        .isPresent();
    }
}
