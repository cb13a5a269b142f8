// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.Optional;

import io.idempotent.internal.support.settings.Configuration;

/** Lets the HTTP module read a setting before the library has started, under the same names as this module does. */
public final class ConfiguredValues {
    private ConfiguredValues() {}

    /** Returns the setting's value in the configuration of the thread's context class loader. */
    public static Optional<String> value(String setting) {
        return Configuration.current().value(setting);
    }
}
