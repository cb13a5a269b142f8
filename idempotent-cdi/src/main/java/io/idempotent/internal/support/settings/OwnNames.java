// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.NotThreadSafe;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the application itself has a name in its configuration. Any other source, such as the environment,
 * may also serve other applications, so that a name which means nothing here may be right for one of those.
 *
 * <p>MicroProfile Config does not report whom a source belongs to, and each server names its sources differently. So
 * this class looks for the name in the properties files on the application's class path.
 */
@NotThreadSafe
final class OwnNames {
    private static final List<String> FILES = List.of("META-INF/microprofile-config", "application");

    private final Configuration configuration;

    /** The files are read only if a name is in question, which is rare. */
    private @Nullable Set<String> names;

    OwnNames(Configuration configuration) {
        this.configuration = configuration;
    }

    boolean contains(SettingName name) {
        if (names == null) {
            names = collect();
        }
        return names.contains(ascii(name.written()));
    }

    private Set<String> collect() {
        Set<String> found = new HashSet<>();
        files().flatMap(file -> namesIn(file).stream()).forEach(name -> found.add(ascii(name)));
        configuration.sources().forEach(source -> {
            if (source instanceof OwnSource) {
                source.getPropertyNames().forEach(name -> found.add(ascii(name)));
            }
        });
        return found;
    }

    private Stream<String> files() {
        return Stream.concat(Stream.of(""), configuration.profiles().stream().map(profile -> "-" + profile))
                .flatMap(suffix -> FILES.stream().map(file -> file + suffix + ".properties"));
    }

    private static Set<String> namesIn(String file) {
        Properties properties = new Properties();
        try {
            for (URL url : Collections.list(
                    Thread.currentThread().getContextClassLoader().getResources(file))) {
                URLConnection connection = url.openConnection();
                // A cached connection would keep the application's jar open after an undeployment.
                connection.setUseCaches(false);
                try (InputStream in = connection.getInputStream()) {
                    properties.load(in);
                }
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            // The names of an unreadable file are not known to be the application's, so they only cause warnings.
        }
        return properties.stringPropertyNames();
    }

    /** Servers decode a properties file in different encodings, which agree only on ASCII. */
    private static String ascii(String name) {
        return name.replaceAll("[^!-~]", "");
    }
}
