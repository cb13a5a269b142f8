// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes sure at startup that each configured setting applies, or that the deployment fails. It returns the errors, and
 * reports a finding that is only a guess as a warning. An instance serves one start.
 */
public final class SettingsCheck {
    /**
     * Matches a name below {@code idempotent.}, also in the form of an environment variable. The settings below
     * {@code idempotent-junit.} are those of another artifact.
     */
    private static final Pattern OF_THIS_LIBRARY = Pattern.compile("(?is)idempotent(?![._]junit[._])([./].*|_[^.]*)");

    /** Matches another library's setting for a class, whose package may happen to begin with {@code idempotent}. */
    private static final Pattern OF_A_CLASS = Pattern.compile("[\\w.]+\\.[A-Z][\\w$]*/.*");

    /** Matches the settings and overrides that the memory store replaces. Their variables may exist only in production. */
    private static final Pattern OF_REAL_STORE =
            Pattern.compile(".*[./]datasource|idempotent\\.redis\\.(address|config-file)");

    private final Configuration configuration;
    private final Settings settings;
    private final Findings findings;
    private final OwnNames own;
    private final ValueCheck values;

    public SettingsCheck(Configuration configuration, Settings settings, Findings findings) {
        this.configuration = configuration;
        this.settings = settings;
        this.findings = findings;
        this.own = new OwnNames(configuration);
        this.values = new ValueCheck(configuration, own);
    }

    /** Returns the errors of all names, except overrides of an attribute, which need the application's methods. */
    public List<Problem> problems() {
        Set<String> known = new TreeSet<>(SettingsReader.names());
        known.addAll(RemovedSettings.names());

        List<Problem> problems = new ArrayList<>(unknownNames(known));
        known.forEach(setting -> checkValue(setting).ifPresent(problems::add));
        problems.addAll(RemovedSettings.check(configuration::value));
        return problems;
    }

    /** Returns the error of a setting or override that is configured, but has no usable value. */
    public Optional<Problem> checkValue(String setting) {
        if (settings.isInMemory() && OF_REAL_STORE.matcher(setting).matches()) {
            return Optional.empty();
        }
        Optional<Problem> problem = values.problem(setting);
        if (setting.equals(EncryptionKeys.SETTING)) {
            // Missing keys have a message of their own, which also covers an undefined variable.
            return problem.filter(found -> found.message() != Message.UNDEFINED_VARIABLE)
                    .or(() -> EncryptionKeys.emptySetting(configuration));
        }
        return problem;
    }

    /**
     * Reports a name that has no effect. Returns the error if the name is the application's own, and otherwise only
     * warns, because the name may be meant for another application.
     */
    public Optional<Problem> reject(SettingName name, Problem problem) {
        if (own.contains(name) && !findings.isSuppressed(problem)) {
            return Optional.of(problem);
        }
        findings.warn(problem);
        return Optional.empty();
    }

    private List<Problem> unknownNames(Set<String> known) {
        Set<String> letters = known.stream().map(SettingName::lettersOf).collect(Collectors.toSet());
        List<SettingName> active = configuration.activeNames();
        List<Problem> problems = new ArrayList<>();
        for (SettingName name : configuration.names()) {
            boolean isTypo = letters.stream().anyMatch(name::isTypoOf);
            if (letters.contains(name.letters()) || !(isTypo || isMeantAsSetting(name)) || isVariable(name)) {
                continue;
            }
            if (!active.contains(name)) {
                findings.warn(unknown(name));
            } else if (isTypo) {
                // No other application means such a name, so its source does not matter.
                problems.addAll(findings.remaining(List.of(unknown(name))));
            } else {
                reject(name, unknown(name)).ifPresent(problems::add);
            }
        }
        return problems;
    }

    /** Returns whether a setting or override takes its value from this name. */
    private boolean isVariable(SettingName name) {
        return configuration.activeNames().stream()
                .flatMap(setting -> configuration.rawValue(setting.text()).stream())
                .flatMap(rawValue -> Variable.findIn(rawValue).stream())
                .anyMatch(variable -> variable.name().equals(name.text()));
    }

    private static boolean isMeantAsSetting(SettingName name) {
        boolean isOfThisLibrary = OF_THIS_LIBRARY.matcher(name.text()).matches()
                && !OF_A_CLASS.matcher(name.text()).matches();
        return (isOfThisLibrary || Overrides.endsWithAttribute(name))
                && Overrides.attribute(name).isEmpty();
    }

    private static Problem unknown(SettingName name) {
        return new Problem(
                Message.UNKNOWN_SETTING,
                name.toString(),
                "is not a setting of this version. Correct or remove it; docs/reference/settings.md lists all settings."
                        + " If it is meant for other code, add " + name + ":" + Message.UNKNOWN_SETTING.number()
                        + " to idempotent.suppress-checks. A corrected datasource, schema or prefix changes the store,"
                        + " so deploy it when no retry is pending");
    }
}
