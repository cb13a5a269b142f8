// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;

/**
 * Finds the settings whose value names an undefined variable, such as <code>${REDIS_URL}</code>. MicroProfile Config
 * reports such a setting as unset, so the library would use its default without saying so.
 */
public final class UndefinedVariables {
    /** Matches a variable without a default. An empty default, as in <code>${NAME:}</code>, unsets a value on purpose. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^:{}]+}");

    private UndefinedVariables() {}

    /** Returns a warning for each such setting, except the encryption keys, which have a message of their own. */
    public static List<Problem> warnings(Config config) {
        // Start with the known names, because an environment variable is not always listed under its setting's name.
        Set<String> names = new TreeSet<>(SettingsReader.names());
        for (String listed : config.getPropertyNames()) {
            String name = Profiles.without(ByteOrderMarks.without(listed));
            if (name.startsWith("idempotent.") || Overrides.prefix(name).isPresent()) {
                names.add(name);
            }
        }
        return names.stream()
                .filter(name -> !name.equals(EncryptionKeys.SETTING) && hasUndefinedVariable(config, name))
                .map(
                        name -> new Problem(
                                Message.UNDEFINED_VARIABLE,
                                name,
                                "names an undefined variable, so the setting counts as unset. Define the variable, or give it a"
                                        + " default, as in ${NAME:value}. An empty default leaves the setting unset on purpose"))
                .toList();
    }

    private static boolean hasUndefinedVariable(Config config, String name) {
        return rawValue(config, name).filter(VARIABLE.asPredicate()).isPresent()
                && ByteOrderMarks.value(config, name)
                        .filter(value -> !value.isBlank())
                        .isEmpty();
    }

    /** Returns the value of a setting as it is written, before its variables are replaced. */
    static Optional<String> rawValue(Config config, String setting) {
        String name = ByteOrderMarks.nameInEffect(config, setting);
        return readRawValue(config, name).or(() -> findInSources(config, name));
    }

    private static Optional<String> readRawValue(Config config, String name) {
        try {
            return Optional.ofNullable(config.getConfigValue(name).getRawValue());
        } catch (RuntimeException cannotExpand) {
            return Optional.empty();
        }
    }

    /** Asks the sources themselves, because not every implementation reports a value that it cannot expand. */
    private static Optional<String> findInSources(Config config, String name) {
        List<String> names = Stream.concat(
                        config.getOptionalValue(Config.PROFILE, String.class).stream()
                                .map(profile -> "%" + profile + "." + name),
                        Stream.of(name))
                .toList();
        return StreamSupport.stream(config.getConfigSources().spliterator(), false)
                .flatMap(source -> names.stream().map(source::getValue))
                .filter(Objects::nonNull)
                .findFirst();
    }
}
