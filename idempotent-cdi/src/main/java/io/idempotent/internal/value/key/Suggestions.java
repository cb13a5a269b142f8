// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Type;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.UnusableValueException;

/**
 * Guesses what the user meant by a wrong key template, so that an error message can show the correct form. It looks up
 * the template's words among the parameters and their properties, and ignores the characters between the words. It
 * corrects only spelling and syntax, and never picks a value that the template does not name. A guessed key could have
 * too few parts, and distinct events would then be dropped as duplicates.
 *
 * @param parameters the method's parameters in their order; empty if their names are unknown
 */
record Suggestions(Map<String, Type> parameters) {
    private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\p{M}\\p{N}_]*|\\d+");
    private static final Pattern POSITION = Pattern.compile("(?:a|p|args?|arguments?|params?|parameters?)?(\\d)");
    private static final Pattern SYNTAX =
            Pattern.compile("\\d+|.|root|this|it|args|arguments|param|empty|not|fn|java|util|Objects|String");
    private static final Pattern CONVERSION =
            Pattern.compile("valueOf|hash(?:Code)?|trim|strip|length|concat|to\\p{Lu}\\w+");

    /**
     * The minimum length of a name in which typos are recognized. In a shorter name, a typo cannot be distinguished
     * from another word.
     */
    private static final int MIN_TYPO_LENGTH = 5;

    Type type(String parameter) {
        return parameters.getOrDefault(parameter, Object.class);
    }

    /** Splits a text into words, after normalizing full-width letters and removing zero-width characters. */
    static List<String> words(String text) {
        String visible = Normalizer.normalize(text, Normalizer.Form.NFKC).replaceAll("\\p{Cf}", "");
        return WORD.matcher(visible).results().map(MatchResult::group).toList();
    }

    /**
     * Returns the property paths that a template seems to name, such as {@code order.number}. Returns an empty list if
     * any word is ambiguous or unknown.
     */
    List<String> paths(String text) {
        Deque<String> words =
                new ArrayDeque<>(same(parameters.keySet(), text).map(List::of).orElseGet(() -> words(text)));
        Set<String> paths = new LinkedHashSet<>();
        while (!words.isEmpty()) {
            String word = words.remove();
            List<String> starts = same(parameters.keySet(), word)
                    .or(() ->
                            paths.isEmpty() || !Character.isDigit(word.charAt(0)) ? byPosition(word) : Optional.empty())
                    .map(List::of)
                    .orElseGet(() -> starts(word));
            if (starts.size() == 1) {
                paths.add(extendPath(starts.get(0), words));
            } else if (!starts.isEmpty() || !isSyntax(word, text)) {
                return List.of();
            }
        }
        // Drop a path that is a prefix of another one. In "order-#{order.number}", the first "order" is only a label.
        return paths.stream()
                .filter(path -> paths.stream().noneMatch(other -> other.startsWith(path + ".")))
                .toList();
    }

    /**
     * Returns whether a word of a wrong key template can be ignored because it names no value. That applies to a
     * keyword, a class name, a number, a single letter, and a conversion method such as {@code toString}.
     */
    private static boolean isSyntax(String word, String text) {
        return SYNTAX.matcher(word).matches()
                || (text.contains(word + "(") && CONVERSION.matcher(word).matches());
    }

    /** Returns the parameters, and the properties of parameters, that a word could refer to. */
    private List<String> starts(String word) {
        List<String> starts =
                new ArrayList<>(findSimilar(parameters.keySet(), word).stream().toList());
        parameters.forEach((parameter, type) ->
                guessProperty(word, parameter, type).ifPresent(name -> starts.add(parameter + "." + name)));
        return starts;
    }

    /** Returns the property of a parameter that a word may mean, such as {@code id} of {@code order} for "orderId". */
    private Optional<String> guessProperty(String word, String parameter, Type type) {
        return findSimilar(properties(type), word)
                .or(() -> properties(type).stream()
                        .filter(name -> bare(parameter + name).equals(bare(word)))
                        .findFirst());
    }

    /**
     * Appends the next words of a wrong key template to a property path, for as long as each word names a property, map
     * key or index. The appended words are removed from the queue.
     */
    private String extendPath(String path, Deque<String> words) {
        Type type = typeAt(path);
        Class<?> raw = DeclaredTypes.raw(type);
        if ("get".equals(words.peek())) {
            words.remove();
        }
        String word = words.peek();
        if (word == null) {
            return path;
        }
        Optional<String> step;
        if (Character.isDigit(word.charAt(0))) {
            boolean hasElements = raw.isArray() || List.class.isAssignableFrom(raw);
            step = hasElements ? Optional.of("[" + word + "]") : Optional.empty();
        } else {
            step = (Map.class.isAssignableFrom(raw) ? Optional.of(word) : findSimilar(properties(type), word))
                    .map(name -> "." + name);
        }
        if (step.isEmpty()) {
            return path;
        }
        words.remove();
        return extendPath(path + step.get(), words);
    }

    /**
     * Returns the declared type at the end of a path that starts with a parameter's name.
     *
     * @throws UnusableValueException if there is no such path
     */
    Type typeAt(String path) {
        PropertyPath parsed = PropertyPath.parse(path);
        return parsed.withoutFirst().follow(type(parsed.steps().get(0).toString()));
    }

    /**
     * Returns the property names of a type that may be suggested for a key. A single value, a collection or a JSON node
     * has none, because its getters describe it but do not identify it.
     */
    static Set<String> properties(Type type) {
        Class<?> raw = DeclaredTypes.raw(type);
        boolean hasNone = JdkClasses.contains(raw)
                || CanonicalForms.isSingle(raw)
                || Iterable.class.isAssignableFrom(raw)
                || Map.class.isAssignableFrom(raw)
                || (DataFormats.hasSchema(raw) && raw.isInterface());
        return hasNone ? Set.of() : Properties.of(raw).names();
    }

    /**
     * Returns the name of the parameter that a word refers to by position, for example the first parameter for
     * {@code arg0}.
     */
    Optional<String> byPosition(String word) {
        Matcher position = POSITION.matcher(word);
        if (!position.matches()) {
            return Optional.empty();
        }
        int index = Integer.parseInt(position.group(1));
        return parameters.keySet().stream().skip(index).findFirst();
    }

    /** Returns the name that equals the word if case, punctuation and a getter's prefix are ignored. */
    static Optional<String> same(Collection<String> names, String word) {
        return names.stream().filter(name -> bare(name).equals(bare(word))).findFirst();
    }

    /**
     * Returns whether the text equals one of the names, or differs from it by one typo. An added or missing suffix, as
     * in a plural, does not count as a typo.
     */
    static boolean matchesWithTypo(Collection<String> names, String text) {
        String word = bare(text);
        return names.stream()
                .map(Suggestions::bare)
                .anyMatch(name -> name.equals(word)
                        || (name.length() >= MIN_TYPO_LENGTH
                                && !name.startsWith(word)
                                && !word.startsWith(name)
                                && (distance(name, word) == 1 || isSwapped(name, word))));
    }

    private static boolean isSwapped(String name, String word) {
        return distance(name, word) == 2
                && Arrays.equals(
                        name.chars().sorted().toArray(), word.chars().sorted().toArray());
    }

    private static Optional<String> findSimilar(Collection<String> names, String word) {
        if (names.contains(word)) {
            return Optional.of(word);
        }
        List<String> close = names.stream()
                .filter(name -> name.length() > 2
                        && (distance(bare(name), bare(word)) == 1 || isSwapped(bare(name), bare(word))))
                .toList();
        return same(names, word).or(() -> close.size() == 1 ? Optional.of(close.get(0)) : Optional.empty());
    }

    private static String bare(String word) {
        String getter = word.replaceFirst("^(?:get|is)(?=\\p{Lu})", "");
        return getter.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the Levenshtein distance of two strings. */
    private static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            int diagonal = i - 1;
            for (int j = 0; j <= other.length(); j++) {
                int above = row[j];
                row[j] = i == 0 || j == 0
                        ? i + j
                        : Math.min(
                                Math.min(above, row[j - 1]) + 1,
                                diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1));
                diagonal = above;
            }
        }
        return row[other.length()];
    }
}
