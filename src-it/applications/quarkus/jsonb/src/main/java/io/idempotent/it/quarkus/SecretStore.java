// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * A config source without {@code @StaticInitSafe}, which Quarkus reads only after it has set up the resource methods. Its
 * settings are the lines of the environment variable {@code SECRET_STORE}.
 */
public class SecretStore implements ConfigSource {
    private final Map<String, String> settings = System.getenv()
            .getOrDefault("SECRET_STORE", "")
            .lines()
            .map(line -> line.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

    @Override
    public Set<String> getPropertyNames() {
        return settings.keySet();
    }

    @Override
    public String getValue(String name) {
        return settings.get(name);
    }

    @Override
    public String getName() {
        return "secret store";
    }
}
