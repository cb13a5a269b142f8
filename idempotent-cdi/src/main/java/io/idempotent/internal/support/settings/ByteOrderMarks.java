// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

/**
 * Recovers the first setting of a properties file that begins with a byte order mark. {@link java.util.Properties}
 * treats the mark as part of that setting's name. This class is thread-safe.
 */
public final class ByteOrderMarks {
    /**
     * Matches a UTF-8 byte order mark at the start of a name, whether the file was decoded as UTF-8 or as ISO 8859-1.
     */
    private static final Pattern MARK = Pattern.compile("^(\uFEFF|\u00EF\u00BB\u00BF)+");

    private static final Pattern OWN_NAME = Pattern.compile("(%[^.]+\\.)?idempotent\\..*|[^#!].*/Idempotent/.*");

    /**
     * Caches, for each configuration, the library's property names that begin with a byte order mark. Listing all names
     * is too slow to repeat for each setting.
     */
    private static final Map<Config, List<String>> MARKED = Collections.synchronizedMap(new WeakHashMap<>());

    private ByteOrderMarks() {}

    /** Returns the value that the setting would have if no file began with a byte order mark. */
    public static Optional<String> value(Config config, String name) {
        return config.getOptionalValue(nameInEffect(config, name), String.class);
    }

    /** Returns the name under which the configuration has the setting's value, with a byte order mark if need be. */
    static String nameInEffect(Config config, String name) {
        for (String marked : MARKED.computeIfAbsent(config, ByteOrderMarks::findMarkedNames)) {
            if (means(config, without(marked), name) && overrides(config, marked, name)) {
                return marked;
            }
        }
        return name;
    }

    /** Returns the property name without a leading byte order mark. */
    public static String without(String name) {
        return MARK.matcher(name).replaceFirst("");
    }

    private static List<String> findMarkedNames(Config config) {
        return StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                .filter(name -> MARK.matcher(name).lookingAt()
                        && OWN_NAME.matcher(without(name)).matches())
                .toList();
    }

    private static boolean means(Config config, String written, String name) {
        if (!written.startsWith("%") || !written.endsWith("." + name)) {
            return written.equals(name);
        }
        List<String> profiles =
                List.of(written.substring(1, written.indexOf('.')).split(","));
        return Stream.of(Config.PROFILE, "quarkus.profile")
                .flatMap(setting -> config.getOptionalValues(setting, String.class).stream())
                .anyMatch(active -> !Collections.disjoint(active, profiles));
    }

    /**
     * Returns whether the property whose name begins with a byte order mark takes precedence over the same property
     * without the mark. The config source with the higher ordinal wins. Within one file, the marked property wins only
     * if it is for a profile. Otherwise the unmarked property wins, because it is on a later line.
     */
    private static boolean overrides(Config config, String marked, String name) {
        ConfigValue other = config.getConfigValue(name);
        int order = Integer.compare(config.getConfigValue(marked).getSourceOrdinal(), other.getSourceOrdinal());
        return other.getRawValue() == null
                || order > 0
                || (order == 0 && without(marked).startsWith("%"));
    }

    /**
     * Returns a warning for each of the library's settings that the server has misread, because it follows a byte order
     * mark or its file is in UTF-16.
     */
    public static List<Problem> warnings(Config config) {
        List<Problem> warnings = new ArrayList<>();
        for (String name : MARKED.computeIfAbsent(config, ByteOrderMarks::findMarkedNames)) {
            warnings.add(warning(without(name), "follows a byte order mark, and is visible only to this library"));
        }
        for (String name : config.getPropertyNames()) {
            if (name.indexOf(0) >= 0) {
                String ascii = name.replaceAll("[^!-~]", "");
                if (OWN_NAME.matcher(ascii).matches()) {
                    warnings.add(warning(ascii, "has no effect, because its file is in UTF-16"));
                }
            }
        }
        return warnings;
    }

    private static Problem warning(String name, String text) {
        return new Problem(Message.BYTE_ORDER_MARK, name, text + "; save the file as UTF-8 without a byte order mark");
    }
}
