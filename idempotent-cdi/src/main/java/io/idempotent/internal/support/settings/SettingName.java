// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A name as a config source has it. It stands for the setting that has the same ASCII letters and digits, whatever its
 * letter case and separators.
 *
 * @param written the name under which the source has the value
 * @param profiles the profiles to which a prefix limits the name; empty if it has no such prefix
 * @param text the name without that prefix, and without the traces of a file's encoding
 */
public record SettingName(String written, List<String> profiles, String text) {
    /**
     * Matches what {@link java.util.Properties} leaves in a name of a byte order mark, however it was decoded, and of
     * UTF-16.
     */
    private static final Pattern ENCODING =
            Pattern.compile("[\\x00\\uFEFF\\uFFFD]|\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF");

    private static final Pattern PROFILES = Pattern.compile("%([^.]*)\\.");
    private static final Pattern PROFILE_OF_VARIABLE = Pattern.compile("_([A-Z0-9]+)_");
    private static final Pattern COMMENT = Pattern.compile("[#!;]|//");
    private static final Pattern OTHER_CHARACTERS = Pattern.compile("[^A-Za-z0-9]+");

    public static SettingName of(String written) {
        String name = ENCODING.matcher(written).replaceAll("");
        Matcher prefix = PROFILES.matcher(name);
        if (prefix.lookingAt()) {
            return new SettingName(written, List.of(prefix.group(1).split(",")), name.substring(prefix.end()));
        }
        prefix = PROFILE_OF_VARIABLE.matcher(name);
        if (prefix.lookingAt()) {
            return new SettingName(
                    written, List.of(prefix.group(1).toLowerCase(Locale.ROOT)), name.substring(prefix.end()));
        }
        return new SettingName(written, List.of(), name);
    }

    /** Returns the ASCII letters and digits of a name, in lower case. */
    public static String lettersOf(String name) {
        return OTHER_CHARACTERS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    public String letters() {
        return lettersOf(text);
    }

    /** Returns whether this name stands for the given setting or override, in whichever profile. */
    public boolean means(String setting) {
        return letters().equals(lettersOf(setting)) && !isComment() && !Overrides.belongsToAnother(text, setting);
    }

    /**
     * Returns whether this name differs from the {@linkplain #lettersOf letters} of a setting by one slip: a character
     * is missing, added or wrong, or two neighbours are swapped.
     */
    boolean isTypoOf(String setting) {
        String own = letters();
        int at = Arrays.mismatch(own.toCharArray(), setting.toCharArray());
        return at >= 0 && !isComment() && differOnlyAtStart(own.substring(at), setting.substring(at));
    }

    private static boolean differOnlyAtStart(String one, String other) {
        if (one.length() != other.length()) {
            return Math.abs(one.length() - other.length()) == 1 && (one.endsWith(other) || other.endsWith(one));
        }
        return one.endsWith(other.substring(1))
                || one.equals("" + other.charAt(1) + other.charAt(0) + other.substring(2));
    }

    /**
     * Returns whether the line is meant as a comment. It becomes a name if it follows a byte order mark, or has the
     * comment sign of another language. A setting that somebody has turned off that way must stay off.
     */
    boolean isComment() {
        return COMMENT.matcher(text).lookingAt();
    }

    /** Returns whether MicroProfile Config itself finds this name if it is asked for the setting. */
    boolean isExactly(String setting) {
        return written.equals(profiles.isEmpty() ? setting : "%" + String.join(",", profiles) + "." + setting);
    }

    /** Returns the name for a message. It is how the user has typed it, and has no invisible characters. */
    @Override
    public String toString() {
        return ENCODING.matcher(written).replaceAll("");
    }
}
