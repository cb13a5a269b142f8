// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.log;

import java.util.Arrays;
import java.util.regex.Pattern;

import io.idempotent.jaxrs.internal.config.SuppressedChecks;
import org.jspecify.annotations.Nullable;

/**
 * Logs the warnings of the HTTP module, unless {@code idempotent.suppress-checks} lists them. This class does not use
 * CDI, because a JAX-RS client may run without it.
 */
public final class Warnings {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private Warnings() {}

    /**
     * Logs a warning, unless it is suppressed.
     *
     * @param id the message's id with its prefix, such as {@code IDEMPOTENT-175}
     * @param place what the warning concerns; a warning about a method is suppressed by the name of its class
     */
    public static void log(String id, String place, String text, @Nullable Throwable cause) {
        String subject = place.replaceFirst("#.*", "").replace('$', '.');
        Pattern entry = Pattern.compile("\\s*(\\*|" + Pattern.quote(subject) + ")\\s*:\\s*(IDEMPOTENT-)?"
                + id.substring(id.indexOf('-') + 1) + "\\s*");
        if (Arrays.stream(SuppressedChecks.read().replace('$', '.').split(",")).noneMatch(entry.asMatchPredicate())) {
            LOG.log(System.Logger.Level.WARNING, id + " " + place + ": " + text, cause);
        }
    }
}
