// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Locale;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyEvent;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.Tag;

/**
 * Records the duration of each call. To count by tenant, add a tag for {@code event.tenant()}.
 *
 * <p>This observer does not replace the setting {@code idempotent.microprofile-metrics.enabled}, because most alerts
 * need the library's other metrics. Do not begin the name of your own metric with {@code idempotent}, because a
 * registry rejects two metrics with the same name and different tags.
 */
@ApplicationScoped
public class CallMetrics {
    @Inject
    MetricRegistry metrics;

    void count(@Observes IdempotencyEvent event) {
        Tag operation = new Tag("idempotent_operation", event.operation());
        Tag outcome = new Tag("idempotent_outcome", event.outcome().name().toLowerCase(Locale.ROOT));
        metrics.timer("shop_call_duration", operation, outcome).update(event.duration());
    }
}
