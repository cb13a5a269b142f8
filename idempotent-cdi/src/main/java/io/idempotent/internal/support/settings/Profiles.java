// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.Config;

/** Finds the active configuration profiles, for which MicroProfile Config has no method. */
final class Profiles {
    /** The first of these that is set counts. Quarkus maps its own settings to the first. */
    private static final List<String> SETTINGS = List.of("smallrye.config.profile", Config.PROFILE, "quarkus.profile");

    private static final String PARENT = "smallrye.config.profile.parent";

    private Profiles() {}

    /** Returns the active profiles in order of precedence. Of several listed profiles, the last comes first. */
    static List<String> active(Config config) {
        List<String> profiles = new ArrayList<>();
        config.getOptionalValue(PARENT, String.class).ifPresent(profiles::add);
        SETTINGS.stream()
                .flatMap(setting -> config.getOptionalValue(setting, String.class).stream())
                .limit(1)
                .flatMap(list -> Stream.of(list.split(",")))
                .forEach(profile -> profiles.add(profile.strip()));
        Collections.reverse(profiles);
        return profiles;
    }
}
