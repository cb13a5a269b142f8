// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.net.URI;
import java.net.URL;
import java.nio.file.Path;

/** Finds the entry of the class path from which a class was loaded. */
public final class Jars {
    private Jars() {}

    /** Returns the jar that has the class, or the directory of classes if its module is not packed. */
    public static Path jarOf(Class<?> type) {
        return Path.of(URI.create(urlOf(type).toString()));
    }

    /** Returns the place of {@link #jarOf} as a class loader takes it. */
    public static URL urlOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
