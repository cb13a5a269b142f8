// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.inject.spi.DeploymentException;
import jakarta.inject.Inject;

import io.idempotent.AfterCommitTasks;
import io.idempotent.internal.bridge.JarVersion;
import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.internal.cdi.runtime.AddOn;
import io.idempotent.outbox.Outbox;
import io.idempotent.outbox.OutboxHandler;
import io.idempotent.outbox.TenantSwitch;

/** The {@link Outbox} bean, which the library starts and stops. Thread-safe. */
@ApplicationScoped
public class OutboxRuntime implements Outbox, AddOn {
    @Inject
    BeanContainer container;

    @Inject
    IdempotencyRuntime library;

    @Inject
    AfterCommitTasks afterCommit;

    private volatile Optional<RunningOutbox> running = Optional.empty();

    /** Declares injection points, without which Quarkus would remove these beans as unused. */
    @Inject
    @SuppressWarnings("UnusedVariable") // The parameters only serve as injection points.
    void retain(@Any Instance<OutboxHandler<?>> handlers, @Any Instance<TenantSwitch> tenants) {}

    @Override
    public boolean isUsed() {
        return !Handlers.findBeans(container).isEmpty();
    }

    @Override
    public Running start(Host host) {
        if (!JarVersion.COMPILED.equals(JarVersion.ofCoreJar())) {
            throw new DeploymentException("idempotent-outbox " + JarVersion.COMPILED + " needs idempotent-cdi of the"
                    + " same version, but has " + JarVersion.ofCoreJar());
        }
        RunningOutbox started = new RunningOutbox(host, afterCommit);
        running = Optional.of(started);
        return started;
    }

    @Override
    public String add(Object message) {
        return findRunning()
                .orElseThrow(() -> Handlers.noSingleHandler(message, 0))
                .add(message);
    }

    /** Returns empty if the application has no handler. A call during the application's start may start the library. */
    Optional<RunningOutbox> findRunning() {
        if (running.isEmpty() && isUsed()) {
            library.deployedLibrary();
        }
        return running;
    }
}
