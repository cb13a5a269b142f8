// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.internal.support.settings.Configuration.Line;

/** Finds the reasons why a setting that is configured has no usable value. No message shows a value. */
final class ValueCheck {
    /** Matches a variable without a default. An empty default, as in <code>${NAME:}</code>, unsets a value on purpose. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^:{}]+)}");

    private final Configuration configuration;
    private final OwnNames own;
    private final List<String> profiles;

    ValueCheck(Configuration configuration, OwnNames own) {
        this.configuration = configuration;
        this.own = own;
        this.profiles = configuration.profiles();
    }

    Optional<Problem> problem(String setting) {
        List<List<Line>> lines = configuration.lines(setting, profiles);
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        return garbled(setting)
                .or(() -> conflict(setting, lines))
                .or(() -> undefined(setting, lines.get(0).get(0)));
    }

    private Optional<Problem> garbled(String setting) {
        return configuration
                .expandedValue(setting)
                .filter(Configuration::isGarbled)
                .map(any -> new Problem(
                        Message.INVALID_SETTING,
                        "setting " + setting,
                        "has control characters or undecodable bytes in its value, for example because its line is in"
                                + " UTF-16. Save the file as UTF-8"));
    }

    /**
     * A source that is overridden counts only if it is the application's. Quarkus, for example, merges the sources of
     * its build into one source of defaults.
     */
    private Optional<Problem> conflict(String setting, List<List<Line>> lines) {
        return lines.stream()
                .filter(rank -> rank.stream()
                                .map(line -> line.rawValue().strip())
                                .distinct()
                                .count()
                        > 1)
                .filter(rank -> rank.equals(lines.get(0)) || rank.stream().allMatch(line -> own.contains(line.name())))
                .findFirst()
                .map(rank -> new Problem(
                        Message.CONFLICTING_NAMES,
                        setting,
                        "has different values in one config source, under the names "
                                + rank.stream()
                                        .map(line -> line.name().toString())
                                        .collect(Collectors.joining(" and "))
                                + ". Letter case and separators do not count, so keep only one of them"));
    }

    /** MicroProfile Config reports a value with an undefined variable as unset, so the default would apply. */
    private Optional<Problem> undefined(String setting, Line inEffect) {
        boolean isUnset = configuration
                .expandedValue(setting)
                .filter(value -> !value.isBlank())
                .isEmpty();
        if (!isUnset || !namesUndefinedVariable(inEffect.rawValue(), new HashSet<>())) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Message.UNDEFINED_VARIABLE,
                setting,
                "names an undefined variable. Define the variable, or give it a default, as in ${NAME:value}. An empty"
                        + " default leaves the setting unset on purpose"));
    }

    private boolean namesUndefinedVariable(String rawValue, Set<String> seen) {
        return VARIABLE.matcher(rawValue)
                .results()
                .map(variable -> variable.group(1))
                .filter(seen::add)
                .anyMatch(variable -> configuration
                        .rawValue(variable)
                        .map(value -> namesUndefinedVariable(value, seen))
                        .orElse(true));
    }
}
