// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

import org.redisson.Redisson;
import org.redisson.client.RedisClientConfig;

/**
 * Checks whether a {@link SharedConnection} is safe with the application's Redisson client. That connection uses
 * Redisson's internals and removes its Netty handlers. It is therefore not used with an untested Redisson version, or
 * if the client has a custom hook that it would bypass.
 */
final class SharingCheck {
    private static final String TESTED_MAJOR_VERSION = "4";

    private SharingCheck() {}

    static Optional<String> obstacle(RedisClientConfig node) {
        return obstacle(readVersion(), node);
    }

    static Optional<String> obstacle(String version, RedisClientConfig node) {
        if (!TESTED_MAJOR_VERSION.equals(version.split("\\.", 2)[0])) {
            return Optional.of("it is not tested with this version of Redisson (" + version + ")");
        }
        return Stream.of(node.getCommandMapper(), node.getNettyHook(), node.getCredentialsResolver())
                .map(hook -> hook.getClass().getName())
                .filter(name -> !name.matches("(.*\\.)?redisson\\.\\w+\\.Default\\w+"))
                .findFirst()
                .map(name -> "it would bypass " + name);
    }

    /**
     * Returns Redisson's version from its jar's manifest, or else from its {@code pom.properties}. A shaded jar has the
     * application's manifest, but usually retains that Maven file.
     */
    private static String readVersion() {
        Package jar = Redisson.class.getPackage();
        if ("Redisson".equals(jar.getImplementationTitle()) && jar.getImplementationVersion() != null) {
            return jar.getImplementationVersion();
        }
        Properties maven = new Properties();
        try (InputStream file =
                Redisson.class.getResourceAsStream("/META-INF/maven/org.redisson/redisson/pom.properties")) {
            if (file != null) {
                maven.load(file);
            }
        } catch (IOException unreadable) {
            RedisSender.debug("Redisson's version could not be read", unreadable);
        }
        return maven.getProperty("version", "unknown");
    }
}
