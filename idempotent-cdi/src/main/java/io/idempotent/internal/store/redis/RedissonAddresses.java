// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.redisson.config.Config;
import org.redisson.misc.RedisURI;

/**
 * Checks the addresses of a Redisson configuration in every server mode. It is a copy of that configuration, because only
 * a subclass can read a mode's section without selecting that mode.
 */
final class RedissonAddresses extends Config {

    RedissonAddresses(Config config) {
        super(config);
    }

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
        return Stream.ofNullable(getSingleServerConfig())
                .flatMap(mode -> one("address", mode.getAddress(), mode.getDatabase()));
    }

    private Stream<Address> ofSentinel() {
        return Stream.ofNullable(getSentinelServersConfig())
                .flatMap(mode -> all("sentinelAddresses", mode.getSentinelAddresses(), mode.getDatabase()));
    }

    private Stream<Address> ofCluster() {
        return Stream.ofNullable(getClusterServersConfig())
                .flatMap(mode -> all("nodeAddresses", mode.getNodeAddresses(), mode.getDatabase()));
    }

    private Stream<Address> ofReplicas() {
        return Stream.ofNullable(getReplicatedServersConfig())
                .flatMap(mode -> all("nodeAddresses", mode.getNodeAddresses(), mode.getDatabase()));
    }

    private Stream<Address> ofMasterAndSlaves() {
        return Stream.ofNullable(getMasterSlaveServersConfig())
                .flatMap(mode -> Stream.concat(
                        one("masterAddress", mode.getMasterAddress(), mode.getDatabase()),
                        all("slaveAddresses", mode.getSlaveAddresses(), mode.getDatabase())));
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
