// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;

/** Reads the part of a connection's URL by which two connections can be compared. */
public final class ReportedUrl {
    /**
     * Marks a URL that a driver has made up. For a replication URL, it reports such a URL instead, which has no
     * host, and has the time at which the connection was opened.
     */
    private static final String GENERATED = "**internally_generated**";

    private ReportedUrl() {}

    /**
     * Returns the URL without its parameters, which can contain a password that changes. Returns an empty string if the
     * driver does not report the real URL.
     */
    public static String read(DatabaseMetaData about) throws SQLException {
        String url = String.valueOf(about.getURL());
        int end = 0;
        while (end < url.length() && url.charAt(end) != '?' && url.charAt(end) != ';') {
            end++;
        }
        return url.contains(GENERATED) ? "" : url.substring(0, end);
    }
}
