// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A variable in a raw value, such as <code>${NAME}</code> or <code>${NAME:default}</code>. MicroProfile Config expands
 * it, but does not report whether it was defined.
 *
 * @param name the exact name of the property that has its value
 * @param fallback the raw default, which can be empty or have variables itself
 */
record Variable(String name, Optional<String> fallback) {
    /** Matches the start of a variable, unless a backslash or another dollar sign escapes it. */
    private static final Pattern START = Pattern.compile("(?<![\\\\$])\\$\\{");

    /** Matches the name of a property. A server can have other forms, such as Payara's <code>${ENV=NAME}</code>. */
    private static final Pattern NAME = Pattern.compile("[^={}]+");

    /** Returns the variables of a raw value, without those in their defaults. */
    static List<Variable> findIn(String rawValue) {
        List<Variable> variables = new ArrayList<>();
        Matcher start = START.matcher(rawValue);
        int end = 0;
        while (end >= 0 && start.find(end)) {
            end = findClosingBrace(rawValue, start.end());
            if (end >= 0) {
                parse(rawValue.substring(start.end(), end)).ifPresent(variables::add);
            }
        }
        return variables;
    }

    /** Returns -1 if the variable is not closed. */
    private static int findClosingBrace(String rawValue, int from) {
        int depth = 1;
        for (int i = from; i < rawValue.length(); i++) {
            if (rawValue.charAt(i) == '{') {
                depth++;
            } else if (rawValue.charAt(i) == '}' && --depth == 0) {
                return i;
            }
        }
        return -1;
    }

    private static Optional<Variable> parse(String content) {
        String[] parts = content.split(":", 2);
        Optional<String> fallback = parts.length == 2 ? Optional.of(parts[1]) : Optional.empty();
        return NAME.matcher(parts[0]).matches() ? Optional.of(new Variable(parts[0], fallback)) : Optional.empty();
    }
}
