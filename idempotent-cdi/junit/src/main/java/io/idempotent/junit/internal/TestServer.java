// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.ArrayDeque;
import java.util.Deque;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import io.idempotent.internal.memory.MemoryStore;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.spi.IdempotencyStore;
import org.jboss.weld.environment.se.ContainerLifecycleObserver;
import org.jboss.weld.environment.se.Weld;

/** Provides what a server has besides CDI, for one container. */
final class TestServer {
    private final Deque<Runnable> cleanups = new ArrayDeque<>();

    void prepare(Declaration test, Weld weld) {
        BeanSelection beans = new BeanSelection(test);
        TestSettings settings = new TestSettings(test.settings(), beans.leftOut());
        cleanups.push(settings::close);
        H2Database database = new H2Database();
        cleanups.push(database::close);
        test.all(IdempotentTest::scripts).stream().distinct().forEach(database::run);
        JpaUnits units = new JpaUnits(database.source());
        cleanups.push(units::close);

        ServerResources resources = new ServerResources(units);
        weld.enableDiscovery()
                .disableIsolation()
                .skipShutdownHook()
                .addServices(new Transactions(), resources)
                .addExtension(beans)
                .addExtension(new ServerBeans(database.source(), units))
                .addExtension(new DeferredInjection(resources, beans::isEjbView));
        if (settings.replacesRedis()) {
            weld.addContainerLifecycleObserver(ContainerLifecycleObserver.beforeBeanDiscovery(
                    types -> types.addAnnotatedType(RedisInMemory.class, "redis")));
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
