// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The settings that a test gives to all applications of a server. */
final class ServerSettings {
    /** An operation that has only Redis needs these. */
    private static final Map<String, String> OF_REDIS_ALONE =
            Map.of("idempotent.redis.key-prefix", "idempotent:", "idempotent.redis.retention", "24h");

    private ServerSettings() {}

    /** Adds what the use of Redis needs. */
    static Map<String, String> complete(Map<String, String> settings) {
        Set<String> given =
                settings.keySet().stream().map(ServerSettings::variableOf).collect(Collectors.toSet());
        boolean usesRedis = given.contains("IDEMPOTENT_REDIS_ADDRESS") || given.contains("TEST_REDIS");
        Map<String, String> all = new HashMap<>(usesRedis ? OF_REDIS_ALONE : Map.of());
        all.keySet().removeIf(name -> given.contains(variableOf(name)));
        all.putAll(settings);
        return all;
    }

    /** Returns the complete settings as the environment of a process. */
    static Map<String, String> asVariables(Map<String, String> settings) {
        Map<String, String> variables = new HashMap<>();
        complete(settings).forEach((name, value) -> variables.put(variableOf(name), value));
        return variables;
    }

    private static String variableOf(String name) {
        return name.contains(".") ? name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT) : name;
    }
}
