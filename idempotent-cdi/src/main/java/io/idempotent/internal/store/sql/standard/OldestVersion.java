// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.standard;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The oldest version of a database that supports all the SQL of its dialect.
 *
 * @param product the name of the database
 * @param major its major version
 * @param minor its minor version
 * @param exemption a query that returns a row if the server is always current, whatever version it reports
 */
public record OldestVersion(String product, int major, int minor, Optional<String> exemption) {
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})");

    public OldestVersion(String product, int major, int minor) {
        this(product, major, minor, Optional.empty());
    }

    /**
     * Returns a sentence that asks for an upgrade if the given version is older than this one. A version that cannot be
     * parsed counts as new enough.
     */
    Optional<String> problemIfTooOld(String version) {
        Matcher found = NUMBERS.matcher(version);
        if (!found.find()) {
            return Optional.empty();
        }
        int itsMajor = Integer.parseInt(found.group(1));
        return itsMajor < major || (itsMajor == major && Integer.parseInt(found.group(2)) < minor)
                ? Optional.of(
                        product + " " + version + " is not supported; upgrade to " + major + "." + minor + " or later.")
                : Optional.empty();
    }
}
