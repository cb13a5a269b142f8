// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import io.idempotent.internal.support.settings.ServerLookup;
import org.redisson.api.RedissonClient;

/**
 * Checks whether Redisson is present and recent enough. This class works with any Redisson version, whereas the other
 * classes of this package fail to load with one that is too old.
 */
public final class RedissonVersion {
    /** The lowest supported version of Redisson. */
    public static final String LOWEST = "4.0";

    private RedissonVersion() {}

    /** Returns whether any version of Redisson is on the class path. */
    public static boolean isPresent() {
        return ServerLookup.hasClass("org.redisson.api.RedissonClient");
    }

    /**
     * Returns whether Redisson is at least version {@link #LOWEST}. It looks for a class that this version introduced,
     * because shaded jars have no version number to read.
     */
    public static boolean isSupported() {
        return ServerLookup.hasClass("org.redisson.config.NameMapper");
    }

    /** Returns whether the application provides its own {@link RedissonClient} bean. */
    public static boolean hasClientBean(ServerLookup server) {
        return isPresent() && server.has(RedissonClient.class);
    }
}
