// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.config;

import java.util.Optional;

import io.idempotent.internal.support.settings.Configuration;
import org.eclipse.microprofile.config.ConfigProvider;

/** Reads {@code idempotent.suppress-checks}, also in a JAX-RS client that lacks the core jar or a configuration. */
public final class SuppressedChecks {
    private static final String SETTING = "idempotent.suppress-checks";
    private static final boolean HAS_CORE_JAR = OptionalClasses.find("io.idempotent.Idempotent", SuppressedChecks.class)
            .isPresent();

    private SuppressedChecks() {}

    /** Returns the setting's value, which is empty if nothing is suppressed. */
    public static String read() {
        try {
            Optional<String> value = HAS_CORE_JAR
                    ? Configuration.current().value(SETTING)
                    : ConfigProvider.getConfig().getOptionalValue(SETTING, String.class);
            return value.orElse("");
        } catch (RuntimeException | LinkageError noConfiguration) {
            return "";
        }
    }
}
