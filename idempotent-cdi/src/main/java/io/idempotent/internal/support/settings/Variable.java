// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A variable in a raw value, such as <code>${NAME}</code> or <code>${NAME:default}</code>. MicroProfile Config expands
 * it, but does not report whether it was defined.
 *
 * @param name the exact name of the property that has its value, which can have variables itself
 * @param fallback the raw default, which can be empty or have variables itself
 */
record Variable(String name, Optional<String> fallback) {
    /** Matches the start of a variable, unless a backslash or another dollar sign escapes it. */
    private static final Pattern START = Pattern.compile("(?<![\\\\$])\\$\\{");

    /** Matches the name of a property. A server can have other forms, such as Payara's <code>${ENV=NAME}</code>. */
    private static final Pattern NAME = Pattern.compile("[^=]+");

    /** Returns the variables of a raw value, without those in their defaults. */
    static List<Variable> findIn(String rawValue) {
        List<Variable> variables = new ArrayList<>();
        Matcher start = START.matcher(rawValue);
        int end = 0;
        while (end >= 0 && start.find(end)) {
            end = findOutsideBraces('}', rawValue, start.end());
            if (end >= 0) {
                parse(rawValue.substring(start.end(), end)).ifPresent(variables::add);
            }
        }
        return variables;
    }

    /** Returns -1 if the text has no such character. */
    private static int findOutsideBraces(char wanted, String text, int from) {
        int depth = 0;
        for (int i = from; i < text.length(); i++) {
            char next = text.charAt(i);
            if (depth == 0 && next == wanted) {
                return i;
            } else if (next == '{') {
                depth++;
            } else if (next == '}') {
                depth--;
            }
        }
        return -1;
    }

    private static Optional<Variable> parse(String content) {
        int colon = findOutsideBraces(':', content, 0);
        String name = colon < 0 ? content : content.substring(0, colon);
        Optional<String> fallback = colon < 0 ? Optional.empty() : Optional.of(content.substring(colon + 1));
        return NAME.matcher(name).matches() ? Optional.of(new Variable(name, fallback)) : Optional.empty();
    }

    /** Returns whether a raw value has the start of a variable, even of one that is malformed. */
    static boolean beginsIn(String rawValue) {
        return START.matcher(rawValue).find();
    }

    /** Returns this variable with the values of the variables in its name, as for <code>${prefix.${STAGE}}</code>. */
    Variable withNameExpanded(Function<String, Optional<String>> values) {
        String expanded = name;
        for (Variable inner : findIn(name)) {
            String written =
                    "${" + inner.name() + inner.fallback().map(":"::concat).orElse("") + "}";
            Optional<String> value = values.apply(inner.withNameExpanded(values).name());
            expanded = expanded.replace(written, value.or(inner::fallback).orElse(""));
        }
        return new Variable(expanded, fallback);
    }
}
