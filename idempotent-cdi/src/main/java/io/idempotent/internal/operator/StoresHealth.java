// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.spi.Monitoring;
import io.idempotent.spi.Monitoring.State;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.Readiness;

/**
 * Provides a MicroProfile Health readiness check that reports whether idempotent calls can run on this node. If a store
 * is down but calls can continue without it, the check lists it as degraded and still passes. This class is loaded only
 * if MicroProfile Health is present.
 */
public final class StoresHealth implements SyntheticBeanCreator<HealthCheck> {
    /** The CDI container calls this constructor to create the health check bean. */
    public StoresHealth() {
        // This class has no state.
    }

    /** Registers the health check as a synthetic CDI bean, so that MicroProfile Health discovers it. */
    public static void addTo(SyntheticComponents components, UnaryOperator<Class<HealthCheck>> beanClass) {
        components
                .addBean(beanClass.apply(HealthCheck.class))
                .type(HealthCheck.class)
                .qualifier(Readiness.Literal.INSTANCE)
                .scope(ApplicationScoped.class)
                .createWith(StoresHealth.class);
    }

    /**
     * Creates the health check. It looks {@link Monitoring} up through {@code CDI.current()}, because on some servers
     * the given {@code Instance} sees only the beans of the extension's archive, not those of the application.
     */
    @Override
    public HealthCheck create(Instance<Object> ofTheExtension, Parameters none) {
        return () -> response(CDI.current().select(Monitoring.class).get().stores());
    }

    private static HealthCheckResponse response(Map<String, State> stores) {
        // One of several datasources may be down. The entry that summarizes them is down only if all are.
        boolean isReady = stores.entrySet().stream()
                .noneMatch(store ->
                        store.getValue() == State.DOWN && !store.getKey().contains(StoreStatus.PART));
        Map<String, Object> states = stores.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, store -> store.getValue().name().toLowerCase(Locale.ROOT)));
        return new HealthCheckResponse("idempotent", isReady ? Status.UP : Status.DOWN, Optional.of(states));
    }
}
