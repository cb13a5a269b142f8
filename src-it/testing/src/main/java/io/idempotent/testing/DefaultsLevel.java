// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.util.HashMap;
import java.util.Map;

/** The level of {@code idempotent.defaults} at which the tests run. A test of an older rule names its own level. */
public final class DefaultsLevel {
    public static final String SETTING = "idempotent.defaults";

    /** {@code DefaultsLevelTest} compares this level with the README. */
    public static final String NEWEST = "1.3";

    private DefaultsLevel() {}

    /** Returns the settings with the newest level, unless they name a level themselves. */
    public static Map<String, String> newest(Map<String, String> settings) {
        return at(settings.getOrDefault(SETTING, NEWEST), settings);
    }

    /** Returns the settings with the given level. */
    public static Map<String, String> at(String level, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put(SETTING, level);
        return all;
    }
}
