// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;

/** Finds the active configuration profiles, for which MicroProfile Config has no method. */
final class Profiles {
    /** The first of these that is set counts. Quarkus maps its own settings to the first. */
    private static final List<String> SETTINGS = List.of("smallrye.config.profile", Config.PROFILE, "quarkus.profile");

    private static final String PARENT = "smallrye.config.profile.parent";
    private static final List<String> PARENTS = List.of(PARENT, "quarkus.config.profile.parent");

    private Profiles() {}

    /** Returns the active profiles in order of precedence. Of several listed profiles, the last comes first. */
    static List<String> active(Config config) {
        SequencedSet<String> profiles = new LinkedHashSet<>();
        SETTINGS.stream()
                .flatMap(setting -> config.getOptionalValue(setting, String.class).stream())
                .findFirst()
                .ifPresent(list -> addWithParents(config, list, profiles));
        config.getOptionalValue(PARENT, String.class).ifPresent(list -> addWithParents(config, list, profiles));
        return List.copyOf(profiles);
    }

    private static void addWithParents(Config config, String list, SequencedSet<String> profiles) {
        for (String profile :
                Stream.of(list.split(",")).map(String::strip).toList().reversed()) {
            if (profiles.add(profile)) {
                readParents(config, profile).ifPresent(parents -> addWithParents(config, parents, profiles));
            }
        }
    }

    /** Asks the sources, because the configuration would give the first active profile's value for every profile. */
    private static Optional<String> readParents(Config config, String profile) {
        return StreamSupport.stream(config.getConfigSources().spliterator(), false)
                .flatMap(source -> PARENTS.stream().map(name -> source.getValue("%" + profile + "." + name)))
                .flatMap(Stream::ofNullable)
                .findFirst();
    }
}
