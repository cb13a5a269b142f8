// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.added;

import java.security.Principal;
import java.util.Objects;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.spi.InjectionPoint;

import io.idempotent.Reconciles;

/** Offers the {@link Extensions} and the principal through dependent producers, which return scoped beans. */
@Dependent
@Alternative
@Priority(5000)
public class ProducedExtensions {
    /** A dependent producer may ask where it is injected. */
    @Produces
    Principal principal(ExtendedResource.User user, InjectionPoint place) {
        Objects.requireNonNull(place.getType());
        Extensions.LIVE.incrementAndGet();
        return user;
    }

    void disposePrincipal(@Disposes Principal principal) {
        Extensions.LIVE.decrementAndGet();
    }

    @Produces
    @Default
    @Reconciles("remote-charge")
    Extensions extensions(Shared shared) {
        Extensions.LIVE.incrementAndGet();
        return shared;
    }

    void disposeExtensions(@Disposes Extensions extensions) {
        Extensions.LIVE.decrementAndGet();
    }

    /** Must live as long as the application. */
    @ApplicationScoped
    @Typed(Shared.class)
    public static class Shared implements Extensions {
        @PreDestroy
        void destroyed() {
            DESTROYED_SHARED.incrementAndGet();
        }
    }
}
