// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisNodeNotFoundException;
import org.redisson.client.RedisRedirectException;
import org.redisson.client.codec.ByteArrayCodec;

/**
 * Finds out whether Redis replies, and if not, why. After the first reply it checks Redis' version and eviction
 * policy, and logs warnings. Thread-safe.
 */
public final class RedisProbe {
    /** The oldest Redis that the scripts are meant for. */
    private static final int OLDEST_MAJOR = 6;

    private static final int OLDEST_MINOR = 2;
    private static final Pattern LINE = Pattern.compile("^([a-z_]+):([^\\r\\n]*)", Pattern.MULTILINE);
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(\\..*)?");

    private static final String SCRIPT = Scripts.read("probe");

    private static final String CLUSTER_NODE =
            "it is one node of a Redis Cluster, and other nodes have some of the keys;"
                    + " set idempotent.redis.config-file to a Redisson file with clusterServersConfig";

    /** The first reply comes after the client has loaded its classes and connected. */
    private static final Duration FIRST_PROBE_TIMEOUT = Duration.ofSeconds(5);

    /** The hash tags 0 to 7, whose slots lie in all four quarters of a cluster. */
    private static final int NAMES = 8;

    private static final Pattern ADDRESS = Pattern.compile("(?:redis|valkey)s?://(?:[^\\s\"']*@)?([^\\s\"',]+)");

    /** Where Redisson adds to a message what it had sent. */
    private static final Pattern SENT = Pattern.compile("(?s)(\\.? channel:| script:| Check connection|,? command:).*");

    private final RedissonClient client;
    private final String keyPrefix;
    private final Duration timeout;
    private final AtomicBoolean isKnown = new AtomicBoolean();
    private volatile boolean wasRedirected;

    RedisProbe(RedissonClient client, String keyPrefix, Duration timeout) {
        this.client = client;
        this.keyPrefix = keyPrefix;
        this.timeout = timeout;
    }

    /**
     * Where the client looks for Redis.
     *
     * @return a name with the addresses, without users and passwords
     */
    public String server() {
        try {
            return ADDRESS.matcher(client.getConfig().toYAML())
                    .results()
                    .map(address -> address.group(1))
                    .collect(Collectors.joining(", ", "Redis at ", ""));
        } catch (Exception unknown) {
            return "Redis";
        }
    }

    /**
     * Returns when Redis has replied.
     *
     * @throws IllegalStateException why it does not, in words that contain neither a key nor a password
     */
    public void ask() {
        Duration limit = isKnown.get() ? timeout : FIRST_PROBE_TIMEOUT;
        try {
            reply().get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException silence) {
            throw new IllegalStateException("no reply within " + limit.toMillis() + " ms", silence);
        } catch (Exception failure) {
            wasRedirected = !client.getConfig().isClusterConfig() && isRedirection(failure);
            throw new IllegalStateException(wasRedirected ? CLUSTER_NODE : reason(failure), failure);
        }
        if (isKnown.compareAndSet(false, true)) {
            warnings(client)
                    .forEach(warning -> Warnings.log(new Problem(Message.UNSAFE_REDIS, "idempotent.redis", warning)));
        }
    }

    /**
     * What a probe has found that only another configuration fixes.
     *
     * @return the problem and its remedy
     */
    public Optional<String> misconfiguration() {
        return wasRedirected ? Optional.of(server() + ": " + CLUSTER_NODE) : Optional.empty();
    }

    /** One node of a cluster can be down, which is no reason to skip the others. Any other server must take every name. */
    private CompletableFuture<?> reply() {
        RScript script = client.getScript(ByteArrayCodec.INSTANCE);
        List<CompletableFuture<Object>> replies = new ArrayList<>();
        for (int tag = 0; tag < NAMES; tag++) {
            List<Object> name = List.of(keyPrefix + "probe:{" + tag + "}" + UUID.randomUUID());
            replies.add(RedisSender.retryOnNoScript(
                    () -> script.<Object>evalAsync(RScript.Mode.READ_WRITE, SCRIPT, RScript.ReturnType.VALUE, name)
                            .toCompletableFuture()));
        }
        return quorum(replies, client.getConfig().isClusterConfig() ? 1 : NAMES);
    }

    /** Succeeds when that many have succeeded, and fails as soon as they no longer can. */
    private static CompletableFuture<?> quorum(List<CompletableFuture<Object>> replies, int needed) {
        CompletableFuture<Boolean> quorum = new CompletableFuture<>();
        AtomicInteger successes = new AtomicInteger();
        AtomicInteger failures = new AtomicInteger();
        for (CompletableFuture<Object> reply : replies) {
            CompletableFuture<?> unused = reply.whenComplete((value, failure) -> {
                if (failure == null && successes.incrementAndGet() == needed) {
                    quorum.complete(true);
                } else if (failure != null && failures.incrementAndGet() > replies.size() - needed) {
                    quorum.completeExceptionally(failure);
                }
            });
        }
        return quorum;
    }

    /** Redisson reports a MOVED that it cannot follow in several ways. */
    private static boolean isRedirection(Throwable failure) {
        return Problem.causes(failure)
                .anyMatch(cause -> cause instanceof RedisRedirectException
                        || cause instanceof RedisNodeNotFoundException
                        || String.valueOf(cause.getMessage()).contains("MOVED"));
    }

    /** Of the innermost cause: the others only say that there was no connection. */
    private static String reason(Throwable failure) {
        Throwable cause = Problem.rootCause(failure);
        return SENT.matcher(cause.getClass().getSimpleName() + ", " + cause.getMessage())
                .replaceFirst("");
    }

    /** INFO by a script, since a client of any topology can send that, and servers that forbid CONFIG allow it. */
    static List<String> warnings(RedissonClient client) {
        try {
            Set<String> warnings = new LinkedHashSet<>();
            infos(client).forEach(info -> warnings.addAll(warnings(info)));
            return List.copyOf(warnings);
        } catch (Throwable forbidden) {
            RedisSender.debug("Redis did not reply to INFO", forbidden);
            return List.of(
                    "The maxmemory-policy of Redis could not be read, so it may evict records before they expire."
                            + " Grant +info to the Redis user, or check that the policy is noeviction");
        }
    }

    private static List<String> infos(RedissonClient client) {
        List<String> infos = new ArrayList<>();
        client.getScript(ByteArrayCodec.INSTANCE)
                .<Object>eval(
                        RScript.Mode.READ_WRITE, "return redis.call('INFO')", RScript.ReturnType.VALUE, replies -> {
                            replies.forEach(reply -> infos.add(new String((byte[]) reply, StandardCharsets.UTF_8)));
                            return infos;
                        });
        return infos;
    }

    /** The warnings for one server's INFO. */
    static List<String> warnings(String info) {
        Map<String, String> facts = LINE.matcher(info)
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2), (first, second) -> first));
        List<String> warnings = new ArrayList<>();
        String policy = facts.getOrDefault("maxmemory_policy", "unknown");
        if (!policy.equals("noeviction")) {
            warnings.add("Redis may evict records before they expire: its maxmemory-policy is " + policy
                    + ", not noeviction. A call whose record was evicted can run again where Redis is the only store");
        }
        String version = facts.getOrDefault("redis_version", "unknown");
        if (!recent(version)) {
            warnings.add("Redis " + version + " is older than " + OLDEST_MAJOR + "." + OLDEST_MINOR
                    + ", the oldest version that is supported");
        }
        return warnings;
    }

    private static boolean recent(String version) {
        Matcher numbers = VERSION.matcher(version);
        if (!numbers.matches()) {
            return false;
        }
        int major = Integer.parseInt(numbers.group(1));
        return major > OLDEST_MAJOR || (major == OLDEST_MAJOR && Integer.parseInt(numbers.group(2)) >= OLDEST_MINOR);
    }
}
