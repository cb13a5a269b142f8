// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.quarkus.internal;

import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.Discovery;
import jakarta.enterprise.inject.build.compatible.spi.ScannedClasses;

import io.idempotent.internal.server.quarkus.Quarkus;

/** Adds the beans that need an extension which the application may lack. */
public class OptionalBeans implements BuildCompatibleExtension {
    /** Only Quarkus calls this constructor. */
    public OptionalBeans() {
        // There is nothing to initialize.
    }

    /** Adds {@code ConsumerShutdown} by its name, because that class cannot be loaded without Reactive Messaging. */
    @Discovery
    public void add(ScannedClasses beans) {
        if (Quarkus.hasAtRunTime("io.smallrye.reactive.messaging.PublisherDecorator")) {
            beans.add("io.idempotent.quarkus.ConsumerShutdown");
        }
    }
}
