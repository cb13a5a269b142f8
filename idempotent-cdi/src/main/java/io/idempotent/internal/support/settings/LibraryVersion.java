// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The version of this jar, and the order of the library's versions. */
public final class LibraryVersion {
    /** This is a constant, because a shaded jar or a native image no longer has the library's manifest. */
    public static final String COMPILED = "1.9.1";

    private static final Pattern FORMAT = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9})(?:-[\\w.-]+)?)?");

    /** The highest patch number that {@link #listVersions} assumes for an earlier minor version. */
    private static final int LAST_PATCH = 9;

    private LibraryVersion() {}

    /**
     * Returns the versions that can have been released from the first to the last, including both. Only those with the
     * major number of the last are listed.
     */
    public static List<String> listVersions(String first, String last) {
        Matcher parsed = FORMAT.matcher(last);
        if (!parsed.matches()) {
            throw new IllegalArgumentException("Not a version: " + last);
        }
        int[] limit = numbers(parsed);
        List<String> versions = new ArrayList<>();
        for (int minor = 0; minor <= limit[1]; minor++) {
            int lastPatch = minor == limit[1] ? limit[2] : LAST_PATCH;
            for (int patch = 0; patch <= lastPatch; patch++) {
                versions.add(limit[0] + "." + minor + "." + patch);
            }
        }
        return versions.stream().filter(version -> isAtMost(first, version)).toList();
    }

    /**
     * Returns whether both strings are versions such as 1.3 or 1.4.0, and the first is not later than the second. A
     * qualifier such as {@code -SNAPSHOT} is ignored.
     */
    static boolean isAtMost(String version, String limit) {
        Matcher first = FORMAT.matcher(version);
        Matcher second = FORMAT.matcher(limit);
        return first.matches() && second.matches() && Arrays.compare(numbers(first), numbers(second)) <= 0;
    }

    private static int[] numbers(Matcher version) {
        return Stream.of(version.group(1), version.group(2), Objects.requireNonNullElse(version.group(3), "0"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
