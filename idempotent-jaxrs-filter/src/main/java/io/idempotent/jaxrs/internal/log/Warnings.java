// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.log;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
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
        if (Arrays.stream(readSuppressions().replace('$', '.').split(",")).noneMatch(entry.asMatchPredicate())) {
            LOG.log(System.Logger.Level.WARNING, id + " " + place + ": " + text, cause);
        }
    }

    private static String readSuppressions() {
        try {
            Config config = ConfigProvider.getConfig();
            // If the setting is the first in its properties file, the file's byte order mark may have become a part of
            // the setting's name. So also try the name with that mark, decoded as UTF-8 and as ISO 8859-1.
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
