// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Type;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Recognizes plain text in a template that should have been an expression. Such text is the same for every call, so
 * different calls would be dropped as duplicates.
 *
 * @param parameters the method's parameters in their order
 * @param hasNames whether the class was compiled with the names of those parameters
 */
record ForgottenBraces(Map<String, Type> parameters, boolean hasNames) {
    private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\p{M}\\p{N}_]*|\\d+");
    private static final Pattern POSITION = Pattern.compile("(?:a|p|args?|arguments?|params?|parameters?)(\\d)");

    /** Splits a text into words, after normalizing full-width letters and removing zero-width characters. */
    static List<String> words(String text) {
        String visible = Normalizer.normalize(text, Normalizer.Form.NFKC).replaceAll("\\p{Cf}", "");
        return WORD.matcher(visible).results().map(MatchResult::group).toList();
    }

    /** Returns whether a template's plain text looks like a parameter or a property whose braces were forgotten. */
    boolean seemsToNameValue(String plain, boolean isAlone, List<String> read) {
        return words(plain).stream().anyMatch(word -> mayMean(word, isAlone, read))
                || parameters.keySet().stream().anyMatch(name -> isPath(plain, name))
                || (isAlone && namesAny(plain));
    }

    /**
     * Returns whether the user probably meant a word in a template's plain text as a reference to a parameter, and
     * forgot to write it as an expression. If the template also has an expression, a parameter's name may be just a
     * label, like the first word of <code>order-#{order.number}</code>.
     */
    private boolean mayMean(String word, boolean isAlone, List<String> read) {
        Optional<String> parameter =
                SimilarNames.same(parameters.keySet(), word).or(() -> byPosition(word));
        if (!hasNames || parameter.isEmpty()) {
            return false;
        }
        if (isAlone) {
            return true;
        }
        boolean isLabel = SimilarNames.same(read, parameter.get()).isPresent();
        if (isLabel) {
            return false;
        }
        Type type = parameters.getOrDefault(parameter.get(), Object.class);
        // Stored keys can have the name of an XML parameter as a label, so that name must stay valid.
        boolean isXml = XmlValues.isSingle(DeclaredTypes.raw(ValueObjects.unwrapType(type)));
        return !isXml && (SupportedTypes.isScalar(type) || SupportedTypes.isOpenInterface(type));
    }

    /** Returns the parameter that a word refers to by position, for example the first one for {@code arg0}. */
    private Optional<String> byPosition(String word) {
        Matcher position = POSITION.matcher(word);
        return position.matches()
                ? parameters.keySet().stream()
                        .skip(Integer.parseInt(position.group(1)))
                        .findFirst()
                : Optional.empty();
    }

    private static boolean isPath(String text, String parameter) {
        return Pattern.compile("(?i)\\b" + Pattern.quote(parameter) + "\\.\\p{L}")
                .matcher(text)
                .find();
    }

    /**
     * Returns whether plain text resembles the name of a parameter or of one of its properties. That includes a typo,
     * as in <code>nubmer</code>, and both names in one word, as in <code>orderNumber</code>.
     */
    private boolean namesAny(String text) {
        String last = text.substring(text.lastIndexOf('.') + 1);
        return SimilarNames.matchesWithTypo(parameters.keySet(), text)
                || parameters.entrySet().stream().anyMatch(parameter -> {
                    Set<String> names = Properties.of(DeclaredTypes.raw(parameter.getValue()))
                            .names();
                    return SimilarNames.matchesWithTypo(names, last)
                            || names.stream()
                                    .anyMatch(name -> SimilarNames.same(List.of(parameter.getKey() + name), text)
                                            .isPresent());
                });
    }
}
