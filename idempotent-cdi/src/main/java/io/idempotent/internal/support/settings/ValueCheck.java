// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.idempotent.internal.support.settings.Configuration.Line;

/** Finds the reasons why a setting that is configured has no usable value. No message shows a value. */
final class ValueCheck {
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
                .filter(rank -> differIn(rank, line -> line.rawValue().strip()))
                .filter(rank ->
                        differIn(rank, line -> configuration.expand(line.name().written())))
                .filter(rank -> rank.equals(lines.get(0)) || rank.stream().allMatch(line -> own.contains(line.name())))
                .findFirst()
                .map(rank -> new Problem(
                        Message.CONFLICTING_NAMES,
                        setting,
                        "has different values in one config source, under the names "
                                + rank.stream()
                                        .map(line -> line.name().toString())
                                        .collect(Collectors.joining(" and "))
                                + ". Letter case and separators do not count, so keep only one of them. For a"
                                + " datasource, schema or prefix, keep the value under which your records are stored"));
    }

    private static boolean differIn(List<Line> lines, Function<Line, ?> value) {
        return lines.stream().map(value).distinct().count() > 1;
    }

    /** An undefined variable unsets the whole value, so the default would apply. Payara leaves out only the variable. */
    private Optional<Problem> undefined(String setting, Line inEffect) {
        if (!configuration.expandsVariables() || !isUnresolved(setting, inEffect.rawValue())) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Message.UNDEFINED_VARIABLE,
                setting,
                "names an undefined variable. Define the variable, or give it a default, as in ${NAME:value}. To leave the"
                        + " setting unset, make ${NAME:} its whole value. Give no default to a datasource or a secret,"
                        + " because it would hide this mistake next time"));
    }

    /** A variable in another syntax counts if it leaves the setting without a value. */
    private boolean isUnresolved(String setting, String rawValue) {
        if (Variable.beginsIn(rawValue) && Variable.findIn(rawValue).isEmpty()) {
            return configuration.expandedValue(setting).isEmpty();
        }
        return hasUndefinedVariable(rawValue, new HashSet<>());
    }

    private boolean hasUndefinedVariable(String rawValue, Set<Variable> seen) {
        return Variable.findIn(rawValue).stream().filter(seen::add).anyMatch(variable -> isUndefined(variable, seen));
    }

    private boolean isUndefined(Variable written, Set<Variable> seen) {
        if (hasUndefinedVariable(written.name(), seen)) {
            return true;
        }
        Variable variable = written.withNameExpanded(configuration::expand);
        Optional<String> rawValue = configuration.rawValueOf(variable);
        if (rawValue.isEmpty() && configuration.expand(variable.name()).isPresent()) {
            // The server has computed a value that no source has.
            return false;
        }
        return rawValue.or(variable::fallback)
                .map(value -> hasUndefinedVariable(value, seen))
                .orElse(true);
    }
}
