// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The settings that a test gives to all applications of a server. */
final class ServerSettings {
    /** An operation that has only Redis needs these. */
    private static final Map<String, String> OF_REDIS_ALONE =
            Map.of("idempotent.redis.key-prefix", "idempotent:", "idempotent.redis.retention", "24h");

    private ServerSettings() {}

    /** Adds what the use of Redis needs. */
    static Map<String, String> complete(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(usesRedis(settings) ? OF_REDIS_ALONE : Map.of());
        all.putAll(settings);
        return all;
    }

    /** Returns the complete settings as the environment of a process. */
    static Map<String, String> asVariables(Map<String, String> settings) {
        Map<String, String> variables = new HashMap<>();
        complete(settings).forEach((name, value) -> variables.put(variableOf(name), value));
        // A test's own variable replaces a default that has the same name as a setting.
        settings.forEach((name, value) -> variables.put(variableOf(name), value));
        return variables;
    }

    private static boolean usesRedis(Map<String, String> settings) {
        return settings.keySet().stream()
                .map(ServerSettings::variableOf)
                .anyMatch(name -> name.equals("IDEMPOTENT_REDIS_ADDRESS") || name.equals("TEST_REDIS"));
    }

    private static String variableOf(String name) {
        return name.contains(".") ? name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT) : name;
    }
}
