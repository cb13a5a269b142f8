// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the settings for OpenAPI if this jar is in the root of an EAR. WildFly then lets a WAR
 * see the jar's service files, but not its microprofile-config.properties.
 */
@Workaround(product = "WildFly", versions = "39.0", test = "WildFlyIT#defaultEarLayout")
public final class EarRootSettings implements ConfigSourceProvider {
    /** These settings are a copy of this jar's {@code microprofile-config.properties}. */
    private static final Map<String, String> SETTINGS = Map.of(
            ConfigSource.CONFIG_ORDINAL,
            "10",
            "mp.openapi.filter",
            "io.idempotent.jaxrs.OpenApiFilter",
            "mp.openapi.scan.exclude.classes",
            "io.idempotent.jaxrs.BrowserClientResource");

    /** Creates the provider. The service loader calls this constructor. */
    public EarRootSettings() {
        // Nothing to initialize.
    }

    @Override
    public Iterable<ConfigSource> getConfigSources(ClassLoader module) {
        String file = String.valueOf(EarRootSettings.class.getResource("EarRootSettings.class"));
        return file.matches("vfs:.*\\.ear/[^/]+\\.jar/.*") ? List.of(new Source()) : List.of();
    }

    private static final class Source implements ConfigSource {
        @Override
        public Set<String> getPropertyNames() {
            return SETTINGS.keySet();
        }

        @Override
        public @Nullable String getValue(String name) {
            return SETTINGS.get(name);
        }

        @Override
        public String getName() {
            return "idempotent-jaxrs-filter";
        }
    }
}
