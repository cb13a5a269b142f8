// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.OwnSource;
import io.idempotent.internal.support.settings.SettingName;
import io.smallrye.config.PropertiesConfigSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;

/** Registers the settings of a test: its own override those that select the stores, and those the application's. */
final class TestSettings {
    private static final List<String> REDIS = List.of("idempotent.redis.address", "idempotent.redis.config-file");
    private static final String STORE = "idempotent.store";
    private static final String SUPPRESSED = "idempotent.suppress-checks";

    private final ConfigProviderResolver resolver = ConfigProviderResolver.instance();
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Config application = resolver.getConfig(loader);
    private final Config config;

    /** A mistake in a test's settings is certain, so it fails the test. */
    private static final class Source extends PropertiesConfigSource implements OwnSource {
        private static final long serialVersionUID = 1L;

        Source(Map<String, String> settings, int ordinal) {
            super(settings, "@IdempotentTest", ordinal);
        }
    }

    TestSettings(Map<String, String> ofTest, List<Class<?>> leftOut) {
        config = resolver.getBuilder()
                .forClassLoader(loader)
                .addDefaultSources()
                .addDiscoveredSources()
                .addDiscoveredConverters()
                .withSources(
                        new Source(suppressions(ofTest, leftOut), Integer.MAX_VALUE),
                        new Source(ofTest, Integer.MAX_VALUE - 1),
                        new Source(stores(ofTest), Integer.MAX_VALUE - 2))
                .build();
        resolver.releaseConfig(application);
        resolver.registerConfig(config, loader);
    }

    /** Returns the value that a test gives a setting, under any name that stands for it. */
    static Optional<String> find(Map<String, String> ofTest, String setting) {
        return ofTest.keySet().stream()
                .map(SettingName::of)
                .filter(name -> name.profiles().isEmpty() && name.means(setting))
                .findFirst()
                .map(name -> ofTest.get(name.written()));
    }

    private static Map<String, String> stores(Map<String, String> ofTest) {
        Map<String, String> stores = new HashMap<>(Map.of(
                STORE,
                "auto",
                "idempotent.datasource",
                isCustom(find(ofTest, STORE).orElse("")) ? "" : ServerBeans.DATASOURCE,
                "idempotent.schema",
                "create",
                "idempotent.sql.schema-name",
                "",
                "idempotent.reconcile.interval",
                "100ms"));
        REDIS.forEach(name -> stores.put(name, ""));
        return stores;
    }

    /** The classes that are left out on purpose get no warning that they are not beans. */
    private Map<String, String> suppressions(Map<String, String> ofTest, List<Class<?>> leftOut) {
        if (leftOut.isEmpty()) {
            return Map.of();
        }
        Stream<String> configured = find(ofTest, SUPPRESSED)
                .or(() -> Configuration.of(application).value(SUPPRESSED))
                .filter(list -> !list.isEmpty())
                .stream();
        Stream<String> added =
                leftOut.stream().map(type -> type.getName().replace('$', '.') + ":" + Message.NOT_A_BEAN.number());
        return Map.of(SUPPRESSED, Stream.concat(configured, added).collect(Collectors.joining(",")));
    }

    boolean enablesValidation() {
        return Configuration.of(config)
                .value("idempotent-junit.validation")
                .map(config.getConverter(Boolean.class).orElseThrow()::convert)
                .orElse(true);
    }

    /** Returns whether the application names a Redis, and the test names neither one nor a custom store. */
    boolean replacesRedis() {
        return hasRedis(application) && !hasRedis(config) && !hasCustomStore(config);
    }

    /** Returns whether the test's database takes the place of the application's durable store bean. */
    boolean replacesCustomStore() {
        return hasCustomStore(application) && !hasCustomStore(config);
    }

    private static boolean hasCustomStore(Config settings) {
        return isCustom(Configuration.of(settings).value(STORE).orElse(""));
    }

    private static boolean isCustom(String store) {
        return store.strip().equalsIgnoreCase("custom");
    }

    /** The raw value counts, since it may refer to an environment variable that only production has. */
    private static boolean hasRedis(Config settings) {
        return REDIS.stream()
                .flatMap(name -> Configuration.of(settings).rawValue(name).stream())
                .anyMatch(value -> !value.isEmpty());
    }

    void close() {
        resolver.releaseConfig(config);
        resolver.registerConfig(application, loader);
    }
}
