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

@ApplicationScoped
public class CallMetrics {
    @Inject
    MetricRegistry metrics;

    void count(@Observes IdempotencyEvent event) {
        Tag operation = new Tag("idempotent_operation", event.operation());
        Tag outcome = new Tag("idempotent_outcome", event.outcome().name().toLowerCase(Locale.ROOT));
        metrics.timer("idempotent_call_duration", operation, outcome).update(event.duration());
    }
}
