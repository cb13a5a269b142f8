// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Set;

import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Destroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ObserverInfo;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.Registration;
import jakarta.enterprise.inject.build.compatible.spi.SkipIfPortableExtensionPresent;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticObserver;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.lang.model.AnnotationInfo;

import io.idempotent.internal.cdi.runtime.ClosedJpaGuard;
import io.idempotent.internal.cdi.runtime.Library;
import io.idempotent.internal.support.platform.QuarkusJpa;
import io.idempotent.internal.tx.ServerTransactions;

/**
 * Reports new transactions to the {@link ClosedJpaGuard} on Quarkus. The guard would otherwise miss a transaction that
 * begins and ends inside an idempotent method, such as that of a service which the method calls.
 */
@SkipIfPortableExtensionPresent(Discovery.class)
public class InnerTransactions implements BuildCompatibleExtension {
    private static final Set<String> SCOPE_EVENTS =
            Set.of(Initialized.class.getName(), BeforeDestroyed.class.getName(), Destroyed.class.getName());

    private volatile boolean hasRequestObserver;

    /** Records whether the application observes the start or the end of request contexts. */
    @Registration(types = Object.class)
    public void recordObserver(ObserverInfo observer) {
        if (QuarkusJpa.isPresent() && observer.qualifiers().stream().anyMatch(InnerTransactions::isRequestEvent)) {
            hasRequestObserver = true;
        }
    }

    private static boolean isRequestEvent(AnnotationInfo qualifier) {
        if (!SCOPE_EVENTS.contains(qualifier.name())) {
            return false;
        }
        String scope = qualifier.value().asType().asClass().declaration().name();
        return scope.equals(RequestScoped.class.getName());
    }

    /**
     * Adds an observer of new transactions, unless the application observes request contexts. Quarkus activates a
     * request context to notify an observer. The application's observer would get those extra events, and would recurse
     * without end if it begins a transaction.
     */
    @Synthesis
    public void addObserver(SyntheticComponents components) {
        if (QuarkusJpa.isPresent() && !hasRequestObserver) {
            components
                    .addObserver(Object.class)
                    .qualifier(Initialized.Literal.of(ServerTransactions.loadScope()))
                    .observeWith(Observer.class);
        }
    }

    /** Quarkus notifies this observer on the thread that has begun a transaction. */
    public static class Observer implements SyntheticObserver<Object> {
        @Override
        public void observe(EventContext<Object> event, Parameters parameters) {
            CDI.current().select(IdempotencyRuntime.class).forEach(Observer::guardIfCallsRun);
        }

        private static void guardIfCallsRun(IdempotencyRuntime runtime) {
            runtime.library()
                    .ifStarted()
                    .filter(library -> !library.drivers().running().isEmpty())
                    .flatMap(Library::jpaGuard)
                    .ifPresent(ClosedJpaGuard::guardCurrentTransaction);
        }
    }
}
