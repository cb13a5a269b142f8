// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Compares the names of parameters and properties with other spellings of them. */
final class SimilarNames {
    /** In a shorter name, a typo cannot be distinguished from another word. */
    private static final int MIN_TYPO_LENGTH = 5;

    private SimilarNames() {}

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
                .map(SimilarNames::bare)
                .anyMatch(name -> name.equals(word) || (name.length() >= MIN_TYPO_LENGTH && isTypo(name, word)));
    }

    /** A typo is one replaced, added or missing letter, or two swapped neighbours. */
    private static boolean isTypo(String name, String word) {
        if (name.startsWith(word) || word.startsWith(name)) {
            return false;
        }
        int first = 0;
        while (name.charAt(first) == word.charAt(first)) {
            first++;
        }
        String expected = name.substring(first);
        String typed = word.substring(first);
        return expected.substring(1).equals(typed.substring(1))
                || expected.equals(typed.substring(1))
                || expected.substring(1).equals(typed)
                || (typed.length() > 1 && expected.equals("" + typed.charAt(1) + typed.charAt(0) + typed.substring(2)));
    }

    private static String bare(String word) {
        String getter = word.replaceFirst("^(?:get|is)(?=\\p{Lu})", "");
        return getter.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
    }
}
