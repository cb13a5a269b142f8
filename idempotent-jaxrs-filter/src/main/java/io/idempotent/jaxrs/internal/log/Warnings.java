// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.log;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/** Logs warnings that {@code idempotent.suppress-checks} does not list. It needs no CDI, which a client may lack. */
public final class Warnings {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private Warnings() {}

    /**
     * Logs a warning.
     *
     * @param id the prefix and the number of the message
     * @param place what it concerns; a method is suppressed by its class
     */
    public static void log(String id, String place, String text, @Nullable Throwable cause) {
        String subject = place.replaceFirst("#.*", "").replace('$', '.');
        Pattern entry = Pattern.compile("\\s*(\\*|" + Pattern.quote(subject) + ")\\s*:\\s*(IDEMPOTENT-)?"
                + id.substring(id.indexOf('-') + 1) + "\\s*");
        if (Arrays.stream(suppressed().replace('$', '.').split(",")).noneMatch(entry.asMatchPredicate())) {
            LOG.log(System.Logger.Level.WARNING, id + " " + place + ": " + text, cause);
        }
    }

    private static String suppressed() {
        try {
            Config config = ConfigProvider.getConfig();
            // The first name of a file includes its byte order mark, read in UTF-8 or in ISO 8859-1.
            return Stream.of("", "\uFEFF", "\u00EF\u00BB\u00BF")
                    .flatMap(
                            mark -> config.getOptionalValue(mark + "idempotent.suppress-checks", String.class).stream())
                    .findFirst()
                    .orElse("");
        } catch (RuntimeException | LinkageError noConfiguration) {
            return "";
        }
    }
}
