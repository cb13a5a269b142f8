// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.support.settings.Configuration.Line;

/**
 * Reads the settings as they would be in production, for use in a test. It ignores the choice of the memory store, and
 * prefers the values of the profile {@code prod}.
 */
public final class ProductionSettings {
    private static final String STORE = "idempotent.store";

    private final Configuration configuration = Configuration.current();

    private ProductionSettings() {}

    public static Settings read() {
        return SettingsReader.read(new ProductionSettings()::value);
    }

    private Optional<String> value(String setting) {
        if (setting.equals(STORE)) {
            return customStore();
        }
        return lines(setting)
                .filter(line -> !line.name().profiles().isEmpty())
                .findFirst()
                .flatMap(line -> configuration.expand(line.name().written()))
                .or(() -> configuration.value(setting));
    }

    /** Returns {@code custom} if any source has that value, which the test's {@code memory} hides. */
    private Optional<String> customStore() {
        return lines(STORE)
                .map(line -> line.rawValue().strip())
                .filter("custom"::equalsIgnoreCase)
                .findFirst();
    }

    private Stream<Line> lines(String setting) {
        return configuration.lines(setting, List.of("prod")).stream().flatMap(List::stream);
    }
}
