// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.config;

import java.util.Optional;

import io.idempotent.internal.bridge.ConfiguredValues;
import org.eclipse.microprofile.config.ConfigProvider;

/** Reads {@code idempotent.suppress-checks}, also in a JAX-RS client that lacks the core jar or a configuration. */
public final class SuppressedChecks {
    private static final String SETTING = "idempotent.suppress-checks";

    private SuppressedChecks() {}

    /** Returns the setting's value, which is empty if nothing is suppressed. */
    public static String read() {
        try {
            return lookUp().orElse("");
        } catch (RuntimeException | LinkageError noConfiguration) {
            return "";
        }
    }

    private static Optional<String> lookUp() {
        try {
            return ConfiguredValues.value(SETTING);
        } catch (NoClassDefFoundError withoutCoreJar) {
            return ConfigProvider.getConfig().getOptionalValue(SETTING, String.class);
        }
    }
}
