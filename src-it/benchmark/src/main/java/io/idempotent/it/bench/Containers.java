// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.Map;
import java.util.UUID;

import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.spi.Extension;

import org.jboss.weld.environment.se.Weld;

/** Starts Weld containers that run side by side, each with its own settings. */
final class Containers {
    private Containers() {}

    /** The library reads its settings at startup, so they are system properties only for that long. */
    static SeContainer start(Map<String, String> settings, Extension resources, Class<?>... beans) {
        settings.forEach(System::setProperty);
        try {
            return new Weld(UUID.randomUUID().toString())
                    .setClassLoader(Containers.class.getClassLoader())
                    .addBeanClasses(beans)
                    .addExtension(resources)
                    .initialize();
        } finally {
            settings.keySet().forEach(System::clearProperty);
        }
    }
}
