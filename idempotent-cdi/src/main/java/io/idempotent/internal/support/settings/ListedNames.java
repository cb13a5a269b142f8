// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * The names that a configuration's sources list and that may concern this library, by their letters and digits. This
 * class is thread-safe.
 */
final class ListedNames {
    /**
     * Listing all names is too slow to repeat for each lookup. A value refers to no source, which could keep its
     * configuration, and so an undeployed application, alive.
     */
    private static final Map<Config, ListedNames> CACHE = Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<String, List<SettingName>> byLetters;

    private ListedNames(Config config) {
        byLetters = StreamSupport.stream(config.getConfigSources().spliterator(), false)
                .flatMap(ListedNames::listOnce)
                .distinct()
                .collect(Collectors.groupingBy(SettingName::letters, TreeMap::new, Collectors.toList()));
    }

    static ListedNames of(Config config) {
        ListedNames cached = CACHE.get(config);
        return cached == null ? listAgain(config) : cached;
    }

    static ListedNames listAgain(Config config) {
        ListedNames names = new ListedNames(config);
        CACHE.put(config, names);
        return names;
    }

    List<SettingName> all() {
        return byLetters.values().stream().flatMap(List::stream).toList();
    }

    List<SettingName> meaning(String setting) {
        return byLetters.getOrDefault(SettingName.lettersOf(setting), List.of()).stream()
                .filter(name -> name.means(setting))
                .toList();
    }

    private static Stream<SettingName> listOnce(ConfigSource source) {
        List<SettingName> names = list(source).stream()
                .sorted()
                .map(SettingName::of)
                .filter(name -> name.letters().contains("idempotent") && !name.isComment())
                .toList();
        return names.stream().filter(name -> names.stream().noneMatch(other -> repeats(name, other, source)));
    }

    /** A source need not list its names. It is then asked only for the names that other sources or the manual have. */
    private static Collection<String> list(ConfigSource source) {
        try {
            return Objects.requireNonNullElse(source.getPropertyNames(), Set.of());
        } catch (UnsupportedOperationException cannotList) {
            return Set.of();
        }
    }

    /** SmallRye Config lists each environment variable a second time, in lower case and with other separators. */
    private static boolean repeats(SettingName name, SettingName original, ConfigSource source) {
        return isLowerCase(name)
                && !isLowerCase(original)
                && name.letters().equals(original.letters())
                && name.profiles().equals(original.profiles())
                && Objects.equals(source.getValue(name.written()), source.getValue(original.written()));
    }

    private static boolean isLowerCase(SettingName name) {
        return name.written().equals(name.written().toLowerCase(Locale.ROOT));
    }
}
