// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.idempotent.internal.support.settings.TablePrefix;

/**
 * The arguments of one of the test kit's commands.
 *
 * @param operands the arguments that are not options, in their order
 * @param options the value of each {@code --name=value}, by {@code --name}
 */
record CommandLine(List<String> operands, Map<String, String> options) {
    static final String TABLE_PREFIX = "--table-prefix";

    /** Splits the arguments. Returns empty if an option is unknown, is repeated or has no value. */
    static Optional<CommandLine> parse(List<String> words, Set<String> knownOptions) {
        Map<String, String> options = new HashMap<>();
        for (String word : words) {
            String[] parts = word.split("=", 2);
            if (word.startsWith("-")
                    && (parts.length < 2
                            || !knownOptions.contains(parts[0])
                            || options.put(parts[0], parts[1]) != null)) {
                return Optional.empty();
            }
        }
        return Optional.of(new CommandLine(
                words.stream().filter(word -> !word.startsWith("-")).toList(), options));
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /** Returns the table prefix, and throws {@link IllegalArgumentException} if it is invalid. */
    TablePrefix tablePrefix() {
        return TablePrefix.parse(option(TABLE_PREFIX).orElse(""))
                .orElseThrow(() -> new IllegalArgumentException(TABLE_PREFIX + " " + TablePrefix.RULE));
    }

    /** Hides the arguments, because a JDBC URL can contain a password. */
    @Override
    public String toString() {
        return "CommandLine";
    }
}
