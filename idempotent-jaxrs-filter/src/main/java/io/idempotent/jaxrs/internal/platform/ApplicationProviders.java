// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.List;
import java.util.Optional;

import jakarta.ws.rs.core.FeatureContext;

/**
 * Asks Jersey's injection manager for the {@code Providers} or the {@code Configuration} of a JAX-RS application. If a
 * WAR has two applications, Payara 7 injects {@code @Context} into the library's feature in only one of them.
 */
@Workaround(product = "Payara", versions = "7.2026", test = "ExistingApplicationIT#payara")
public final class ApplicationProviders {
    private static final String INJECTION_MANAGER = "io.idempotent.jaxrs.injection-manager";

    private ApplicationProviders() {}

    /** Keeps the injection manager in a property of the application, which each resource method inherits. */
    public static void remember(FeatureContext application) {
        if (Jersey.owns(application)) {
            Runtimes.read(application, List.of("getInjectionManager"))
                    .ifPresent(manager -> application.property(INJECTION_MANAGER, manager));
        }
    }

    /** Returns what {@code @Context} would inject in a resource method's application, or empty on another runtime. */
    public static <T> Optional<T> find(FeatureContext method, Class<T> type) {
        Object manager = method.getConfiguration().getProperty(INJECTION_MANAGER);
        if (manager == null) {
            return Optional.empty();
        }
        return Reflection.method(manager.getClass(), List.of("getInstance"), Class.class)
                .map(getInstance -> type.cast(Reflection.invoke(getInstance, manager, type)));
    }
}
