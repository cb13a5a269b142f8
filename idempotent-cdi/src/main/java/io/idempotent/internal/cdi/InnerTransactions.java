// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Destroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ObserverInfo;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.Registration;
import jakarta.enterprise.inject.build.compatible.spi.SkipIfPortableExtensionPresent;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticObserver;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.lang.model.AnnotationInfo;

import io.idempotent.internal.cdi.runtime.LazyLibrary;
import io.idempotent.internal.cdi.runtime.Library;
import io.idempotent.internal.feature.jpa.ClosedJpaGuard;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.tx.ServerTransactions;

/**
 * Reports new transactions to the {@link ClosedJpaGuard} on Quarkus and Helidon. The guard would otherwise miss a
 * transaction that begins and ends inside an idempotent method, such as that of a service which the method calls.
 * Application servers fire no event for every new transaction, so the guard only warns there.
 */
@SkipIfPortableExtensionPresent(Discovery.class)
public class InnerTransactions implements BuildCompatibleExtension {
    private static final Set<String> SCOPE_EVENTS =
            Set.of(Initialized.class.getName(), BeforeDestroyed.class.getName(), Destroyed.class.getName());

    private volatile boolean hasRequestObserver;

    /** Records whether the application observes the start or the end of request contexts. */
    @Registration(types = Object.class)
    public void recordObserver(ObserverInfo observer) {
        if (Quarkus.hasHibernateWithJta()
                && observer.qualifiers().stream().anyMatch(InnerTransactions::isRequestEvent)) {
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
        if (!Quarkus.hasHibernateWithJta()) {
            return;
        }
        if (hasRequestObserver) {
            components.addObserver(Startup.class).observeWith(GapWarning.class);
        } else {
            components
                    .addObserver(Object.class)
                    .qualifier(Initialized.Literal.of(ServerTransactions.loadScope()))
                    .observeWith(Observer.class);
        }
    }

    /** Adds the same observer on Helidon, where {@link Discovery} runs in place of this extension. */
    static void addObserverOnHelidon(AfterBeanDiscovery beans) {
        beans.addObserverMethod()
                .observedType(Object.class)
                .qualifiers(Initialized.Literal.of(ServerTransactions.loadScope()))
                .notifyWith(event -> Observer.guardIfCallsRun());
    }

    /** The runtime notifies this observer on the thread that has begun a transaction. */
    public static class Observer implements SyntheticObserver<Object> {
        /** The libraries of the running applications. The set is static, because Quarkus creates an observer per event. */
        private static final Set<LazyLibrary> LIBRARIES = new CopyOnWriteArraySet<>();

        static void subscribe(LazyLibrary library) {
            LIBRARIES.add(library);
        }

        static void unsubscribe(LazyLibrary library) {
            LIBRARIES.remove(library);
        }

        @Override
        public void observe(EventContext<Object> event, Parameters parameters) {
            guardIfCallsRun();
        }

        private static void guardIfCallsRun() {
            findStarted()
                    .filter(started -> !started.drivers().running().isEmpty())
                    .flatMap(started -> started.jpaGuard().stream())
                    .forEach(ClosedJpaGuard::guardCurrentTransaction);
        }

        private static Stream<Library> findStarted() {
            return LIBRARIES.stream().flatMap(library -> library.ifStarted().stream());
        }
    }

    /** Warns at startup that the {@link Observer} is missing, if the application uses the library. */
    public static class GapWarning implements SyntheticObserver<Startup> {
        @Override
        public void observe(EventContext<Startup> event, Parameters parameters) {
            if (Observer.findStarted().findAny().isPresent()) {
                Warnings.log(new Problem(
                        Message.INNER_TRANSACTIONS_UNGUARDED,
                        "shutdown",
                        "The application observes the events of @RequestScoped, so the library cannot watch a transaction"
                                + " that begins and ends inside an idempotent method. If a shutdown closes Hibernate during"
                                + " such a transaction, the call counts as done without its writes. Call flush() at the end"
                                + " of it, or put @Transactional on the idempotent method, and let the inner work join"
                                + " that transaction. If you have no inner transaction, nothing is wrong."));
            }
        }
    }
}
