// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Looks up the library's settings and overrides, under any {@link SettingName} that stands for them. This class only
 * chooses the name. The value comes from MicroProfile Config, which expands its expressions.
 *
 * <p>A lookup never fails for a mistake in the configuration, because Quarkus also reads settings during its build,
 * when variables are still undefined. {@link SettingsCheck} reports the mistakes at startup.
 */
public final class Configuration {
    /** Matches a character that shows that a file was decoded in the wrong encoding. */
    private static final Pattern GARBAGE = Pattern.compile("[\\p{Cc}\\uFEFF\\uFFFD&&[^\\s]]");

    private final Config config;
    private final ListedNames names;

    /** A name in one source, with its value before variables are expanded. */
    record Line(SettingName name, String rawValue) {}

    private Configuration(Config config, ListedNames names) {
        this.config = config;
        this.names = names;
    }

    public static Configuration of(Config config) {
        return new Configuration(config, ListedNames.of(config));
    }

    /** Returns the configuration of the thread's context class loader. */
    public static Configuration current() {
        return of(ConfigProvider.getConfig());
    }

    /** Returns the current configuration, with the names that its sources have gained since an earlier lookup. */
    public static Configuration atStartup() {
        Config config = ConfigProvider.getConfig();
        return new Configuration(config, ListedNames.listAgain(config));
    }

    /** Returns the value of a setting. An empty value counts as unset, and so does a garbled one. */
    public Optional<String> value(String setting) {
        return expandedValue(setting).filter(value -> !isGarbled(value));
    }

    /** Returns the value of a setting as it is written, before its variables are expanded. */
    public Optional<String> rawValue(String setting) {
        return lineInEffect(setting).map(Line::rawValue);
    }

    /** Returns the listed names that may concern this library, except those of inactive profiles. */
    public List<SettingName> activeNames() {
        List<String> active = profiles();
        return names.all().stream()
                .filter(name -> name.profiles().isEmpty() || !Collections.disjoint(name.profiles(), active))
                .toList();
    }

    static boolean isGarbled(String value) {
        return GARBAGE.matcher(value).find();
    }

    List<SettingName> names() {
        return names.all();
    }

    List<String> profiles() {
        return Profiles.active(config);
    }

    Iterable<ConfigSource> sources() {
        return config.getConfigSources();
    }

    Optional<String> expandedValue(String setting) {
        if (names.meaning(setting).stream().allMatch(name -> name.isExactly(setting))) {
            return expand(setting);
        }
        return expand(lineInEffect(setting)
                .map(Line::name)
                .filter(name -> !name.isExactly(setting))
                .map(SettingName::written)
                .orElse(setting));
    }

    /** Returns what MicroProfile Config has under exactly this name. */
    Optional<String> expand(String written) {
        return config.getOptionalValue(written, String.class);
    }

    boolean expandsVariables() {
        return config.getOptionalValue(Config.PROPERTY_EXPRESSIONS_ENABLED, Boolean.class)
                .orElse(true);
    }

    /** Returns a variable's value before it is expanded. Unlike a setting, a variable has only its exact name. */
    Optional<String> rawValueOf(Variable variable) {
        List<String> names = Stream.concat(
                        profiles().stream().map(profile -> "%" + profile + "." + variable.name()),
                        Stream.of(variable.name()))
                .toList();
        return StreamSupport.stream(sources().spliterator(), false)
                .flatMap(source -> names.stream().flatMap(name -> Stream.ofNullable(source.getValue(name))))
                .findFirst();
    }

    private Optional<Line> lineInEffect(String setting) {
        return lines(setting, profiles()).stream().flatMap(List::stream).findFirst();
    }

    /**
     * Returns the lines that set a setting, in order of precedence: by source, and within a source those of the given
     * profiles first. The lines of one inner list have the same source and profile, so none of them takes precedence.
     */
    List<List<Line>> lines(String setting, List<String> profiles) {
        List<List<SettingName>> ranks = new ArrayList<>();
        for (String profile : profiles) {
            ranks.add(spellings(
                    "%" + profile + "." + setting,
                    setting,
                    name -> name.profiles().contains(profile)));
        }
        ranks.add(spellings(setting, setting, name -> name.profiles().isEmpty()));

        List<List<Line>> lines = new ArrayList<>();
        for (ConfigSource source : sources()) {
            ranks.stream()
                    .map(rank -> read(source, rank))
                    .filter(found -> !found.isEmpty())
                    .forEach(lines::add);
        }
        return lines;
    }

    private List<SettingName> spellings(String exact, String setting, Predicate<SettingName> hasProfile) {
        return Stream.concat(
                        Stream.of(SettingName.of(exact)),
                        names.meaning(setting).stream().filter(hasProfile))
                .distinct()
                .toList();
    }

    private static List<Line> read(ConfigSource source, List<SettingName> names) {
        return names.stream()
                .flatMap(name ->
                        Stream.ofNullable(source.getValue(name.written())).map(value -> new Line(name, value)))
                .toList();
    }
}
