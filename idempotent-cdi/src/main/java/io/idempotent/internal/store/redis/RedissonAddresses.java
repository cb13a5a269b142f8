// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.redisson.config.ClusterServersConfig;
import org.redisson.config.Config;
import org.redisson.config.MasterSlaveServersConfig;
import org.redisson.config.ReplicatedServersConfig;
import org.redisson.config.SentinelServersConfig;
import org.redisson.config.SingleServerConfig;
import org.redisson.misc.RedisURI;

/** Checks the addresses of a Redisson configuration in every server mode. */
record RedissonAddresses(Config config) {

    /** Describes the first address that Redisson would reject or misread, and quotes no address. */
    Optional<String> findProblem() {
        return addresses().flatMap(address -> address.findProblem().stream()).findFirst();
    }

    /** Lists the hosts and ports, without users and passwords. */
    String describe() {
        return addresses().filter(Address::isValid).map(Address::hostAndPort).collect(Collectors.joining(", "));
    }

    private Stream<Address> addresses() {
        return Stream.of(ofSingleServer(), ofSentinel(), ofCluster(), ofReplicas(), ofMasterAndSlaves())
                .flatMap(addresses -> addresses);
    }

    private Stream<Address> ofSingleServer() {
        return section(SingleServerConfig.class).flatMap(mode -> one("address", mode.getAddress(), mode.getDatabase()));
    }

    private Stream<Address> ofSentinel() {
        return section(SentinelServersConfig.class)
                .flatMap(mode -> all("sentinelAddresses", mode.getSentinelAddresses(), mode.getDatabase()));
    }

    private Stream<Address> ofCluster() {
        return section(ClusterServersConfig.class)
                .flatMap(mode -> all("nodeAddresses", mode.getNodeAddresses(), mode.getDatabase()));
    }

    private Stream<Address> ofReplicas() {
        return section(ReplicatedServersConfig.class)
                .flatMap(mode -> all("nodeAddresses", mode.getNodeAddresses(), mode.getDatabase()));
    }

    private Stream<Address> ofMasterAndSlaves() {
        return section(MasterSlaveServersConfig.class)
                .flatMap(mode -> Stream.concat(
                        one("masterAddress", mode.getMasterAddress(), mode.getDatabase()),
                        all("slaveAddresses", mode.getSlaveAddresses(), mode.getDatabase())));
    }

    /**
     * Reads a mode's section without selecting that mode, which only a protected getter does. A subclass could call it,
     * but each Quarkus build without Redisson would warn of the missing superclass.
     */
    private <T> Stream<T> section(Class<T> type) {
        try {
            Method getter = Config.class.getDeclaredMethod("get" + type.getSimpleName());
            getter.setAccessible(true);
            return Stream.ofNullable(getter.invoke(config)).map(type::cast);
        } catch (ReflectiveOperationException otherVersion) {
            throw new IllegalStateException("This version of Redisson is not supported", otherVersion);
        }
    }

    private static Stream<Address> all(String property, @Nullable Collection<String> urls, int database) {
        return Stream.ofNullable(urls).flatMap(Collection::stream).flatMap(url -> one(property, url, database));
    }

    private static Stream<Address> one(String property, @Nullable String url, int database) {
        return Stream.of(new Address(property, Objects.requireNonNullElse(url, ""), database));
    }

    /** One URL of a property, and the database that Redisson selects on that server. */
    private record Address(String property, String url, int database) {
        Optional<String> findProblem() {
            if (!isValid()) {
                return Optional.of("'" + property + "' must be redis://host:port, with its user and password"
                        + " percent-encoded, and with a value for each variable");
            }
            if (!isUnixSocket() && !List.of("", "/", "/" + database).contains(afterPort())) {
                return Optional.of("Redisson ignores what follows the port in '" + property + "', so existing records"
                        + " are in the database that 'database' names, or else in database 0. To keep them, remove that"
                        + " part and leave 'database' as it is. Change 'database' only when no retry is pending, and on"
                        + " all nodes at once");
            }
            return Optional.empty();
        }

        private boolean isValid() {
            try {
                return new RedisURI(url).getScheme() != null;
            } catch (RuntimeException invalid) {
                return false;
            }
        }

        /** The path of such a URL is the socket's file. */
        private boolean isUnixSocket() {
            return url.startsWith("redis+uds:") || url.startsWith("valkey+uds:");
        }

        private String hostAndPort() {
            return url.substring(startOfHost());
        }

        private int startOfHost() {
            return Math.max(url.indexOf("//") + 2, url.lastIndexOf('@') + 1);
        }

        private String afterPort() {
            int end = startOfHost();
            while (end < url.length() && "/?#".indexOf(url.charAt(end)) < 0) {
                end++;
            }
            return url.substring(end);
        }
    }
}
