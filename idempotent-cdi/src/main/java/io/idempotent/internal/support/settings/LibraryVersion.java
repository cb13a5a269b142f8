// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The version of this jar, and the order of the library's versions. */
public final class LibraryVersion {
    /** This is a constant, because a shaded jar or a native image no longer has the library's manifest. */
    public static final String COMPILED = "1.7.0";

    private static final Pattern FORMAT = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9})(?:-[\\w.-]+)?)?");

    private LibraryVersion() {}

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
