// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.inject.Singleton;

import io.idempotent.internal.store.memory.MemoryStore;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.spi.IdempotencyStore;
import org.jboss.weld.environment.se.ContainerLifecycleObserver;
import org.jboss.weld.environment.se.Weld;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Provides what a server has besides CDI, for one container. */
final class TestServer {
    private final Deque<Runnable> cleanups = new ArrayDeque<>();
    private final UnsupportedUses unsupported = new UnsupportedUses();
    private final AsynchronousCalls asynchronousCalls = new AsynchronousCalls();
    private boolean runsEjbs;

    void prepare(Declaration test, Weld weld) {
        KitOptions options = KitOptions.read(test);
        runsEjbs = options.runsEjbs();
        options.requireDependencies();
        BeanSelection beans = new BeanSelection(test);
        TestSettings settings = new TestSettings(test.settings(), beans.leftOut());
        cleanups.push(settings::close);
        H2Database database = new H2Database(options);
        cleanups.push(database::close);
        test.all(IdempotentTest::scripts).stream().distinct().forEach(database::run);
        Optional<BeanValidation> validation = settings.enablesValidation() ? validation(beans) : Optional.empty();
        validation.ifPresent(present -> cleanups.push(present::close));
        JpaUnits units = new JpaUnits(database.source(), validation.map(present -> present.factory()), options);
        cleanups.push(units::close);

        ServerResources resources =
                runsEjbs ? addSessionBeans(weld, beans, units, options) : addPlainResources(weld, beans, units);
        weld.enableDiscovery()
                .disableIsolation()
                .skipShutdownHook()
                .addServices(new Transactions(), resources)
                .addExtension(beans)
                .addExtension(new ServerBeans(database.source(), units))
                .addExtension(new DeferredInjection(resources, beans::needsDeferredInjection, options));
        // If the project has the provider's own extension, that validates the methods and adds the beans.
        if (!ProjectClasses.exists("org.hibernate.validator.cdi.ValidationExtension")) {
            validation.ifPresent(weld::addExtension);
        }
        if (settings.replacesCustomStore()) {
            weld.addContainerLifecycleObserver(
                    ContainerLifecycleObserver.afterBeanDiscovery(TestServer::hideStoreBean));
        } else if (settings.replacesRedis()) {
            weld.addContainerLifecycleObserver(ContainerLifecycleObserver.beforeBeanDiscovery(
                    types -> types.addAnnotatedType(RedisInMemory.class, "redis")));
        }
    }

    private static ServerResources addPlainResources(Weld weld, BeanSelection selection, JpaUnits units) {
        weld.addServices(new EnvironmentEntries());
        return ServerResources.withoutEjbs(units, selection);
    }

    private ServerResources addSessionBeans(Weld weld, BeanSelection selection, JpaUnits units, KitOptions options) {
        SessionBeans beans = new SessionBeans(selection, unsupported, asynchronousCalls, options);
        EjbReferences references = new EjbReferences(beans, selection::isOfTest);
        EjbResources resources = new EjbResources(beans);
        cleanups.push(MissingJndi.install(selection.selected(), unsupported));
        weld.addServices(references)
                .addExtension(new SessionBeanExtension(beans, references, resources, units))
                .addExtension(new WebBeansXml());
        return ServerResources.withEjbs(units, beans, resources);
    }

    boolean runsEjbs() {
        return runsEjbs;
    }

    List<String> drainUnsupportedUses() {
        return unsupported.drain();
    }

    /** Waits for the test's asynchronous calls, and fails the test if it has used something that only a server has. */
    void finishTest() {
        asynchronousCalls.awaitAll();
        List<String> uses = unsupported.drain();
        if (!uses.isEmpty()) {
            throw new ExtensionConfigurationException(String.join("\n", uses));
        }
    }

    /** Beside the test's database, the library would take the application's durable store for a volatile one. */
    private static void hideStoreBean(AfterBeanDiscovery beans) {
        beans.addBean()
                .types(IdempotencyStore.class)
                .scope(Singleton.class)
                .alternative(true)
                .priority(Integer.MAX_VALUE)
                .createWith(any -> new MemoryStore(System::nanoTime));
    }

    /** A test can run without validation, for example if {@code validation.xml} names a class of the server. */
    private static Optional<BeanValidation> validation(BeanSelection beans) {
        try {
            return Optional.of(new BeanValidation(beans.selected()));
        } catch (RuntimeException | LinkageError unusable) {
            System.getLogger(TestServer.class.getName())
                    .log(
                            Level.WARNING,
                            "@IdempotentTest cannot start Bean Validation, and checks no constraints. Fix the cause,"
                                    + " or set idempotent-junit.validation=false",
                            unusable);
            return Optional.empty();
        }
    }

    void close() {
        cleanups.forEach(Runnable::run);
    }

    /** Stores the records of volatile operations. */
    static class RedisInMemory {
        @Produces
        @Singleton
        IdempotencyStore store() {
            return new MemoryStore(System::nanoTime);
        }
    }
}
