// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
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
    /** The major number of the oldest Redis version that the scripts support. */
    private static final int OLDEST_MAJOR = 6;

    private static final int OLDEST_MINOR = 2;
    private static final Pattern LINE = Pattern.compile("^([a-z_]+):([^\\r\\n]*)", Pattern.MULTILINE);
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(\\..*)?");

    private static final String SCRIPT = Scripts.read("probe");

    private static final String CLUSTER_NODE =
            "it is one node of a Redis Cluster, and other nodes have some of the keys;"
                    + " set idempotent.redis.config-file to a Redisson file with clusterServersConfig";

    /**
     * The shortest timeout of the probes before the first reply from Redis. It is long because the client must first load its
     * classes and connect.
     */
    private static final Duration FIRST_PROBE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The number of Redis keys that one probe accesses. The keys have the hash tags 0 to 7, which spread them over all
     * quarters of a Redis Cluster's slots, so that a probe reaches several nodes.
     */
    private static final int KEY_COUNT = 8;

    /** Matches the end of a Redisson error message, which quotes the command that was sent and must not be logged. */
    private static final Pattern SENT = Pattern.compile("(?s)(\\.? channel:| script:| Check connection|,? command:).*");

    private final Supplier<RedissonClient> client;
    private final String keyPrefix;
    private final Duration timeout;
    private final AtomicBoolean isKnown = new AtomicBoolean();
    private volatile boolean wasRedirected;
    private volatile Optional<String> eviction = Optional.empty();

    RedisProbe(Supplier<RedissonClient> client, String keyPrefix, Duration timeout) {
        this.client = client;
        this.keyPrefix = keyPrefix;
        this.timeout = timeout;
    }

    /**
     * Describes the Redis server for log messages.
     *
     * @return "Redis at" and the configured addresses, without users and passwords
     */
    public String server() {
        try {
            return "Redis at " + new RedissonAddresses(client.get().getConfig()).describe();
        } catch (Exception unknown) {
            return "Redis";
        }
    }

    /**
     * Sends a probe to Redis, and returns when Redis has replied.
     *
     * @throws IllegalStateException if Redis does not reply; the message gives the reason, and contains neither a key
     *     nor a password
     */
    public void ask() {
        Duration limit = isKnown.get() || timeout.compareTo(FIRST_PROBE_TIMEOUT) > 0 ? timeout : FIRST_PROBE_TIMEOUT;
        try {
            sendProbe(System.nanoTime() + limit.toNanos()).get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException silence) {
            throw new IllegalStateException("no reply within " + limit.toMillis() + " ms", silence);
        } catch (Exception failure) {
            wasRedirected = failure instanceof ExecutionException
                    && isRedirection(failure)
                    && !client.get().getConfig().isClusterConfig();
            throw new IllegalStateException(wasRedirected ? CLUSTER_NODE : reason(failure), failure);
        }
        if (isKnown.compareAndSet(false, true)) {
            readWarnings()
                    .forEach(warning -> Warnings.log(new Problem(Message.UNSAFE_REDIS, "idempotent.redis", warning)));
        }
    }

    /**
     * Returns a description of the one configuration error that a probe can detect: the client is set up for a single
     * server, but that server is a node of a Redis Cluster.
     *
     * @return the problem and its remedy, or empty if no probe has detected it
     */
    public Optional<String> misconfiguration() {
        return wasRedirected ? Optional.of(server() + ": " + CLUSTER_NODE) : Optional.empty();
    }

    /**
     * Runs the probe script on keys in several cluster slots, and returns a future that succeeds if Redis is usable.
     * For a cluster, one reply is enough, because one failed node is no reason to stop using the others. Any other
     * server must reply for every key.
     */
    private CompletableFuture<?> sendProbe(long until) {
        RScript script = client.get().getScript(ByteArrayCodec.INSTANCE);
        boolean isCluster = client.get().getConfig().isClusterConfig();
        List<CompletableFuture<Object>> replies = new ArrayList<>();
        for (int tag = 0; tag < KEY_COUNT; tag++) {
            List<Object> name = List.of(keyPrefix + "probe:{" + tag + "}" + UUID.randomUUID());
            Supplier<CompletableFuture<Object>> eval = () -> RedisSender.retryOnNoScript(
                    () -> script.<Object>evalAsync(RScript.Mode.READ_WRITE, SCRIPT, RScript.ReturnType.VALUE, name)
                            .toCompletableFuture());
            CompletableFuture<Object> reply = RedisSender.retryWhilePoolIsBusy(eval.get(), eval, until);
            // A client that is not connected yet would block this thread for each key, while it tries to connect.
            if (!isCluster && reply.isCompletedExceptionally()) {
                return reply;
            }
            replies.add(reply);
        }
        return quorum(replies, isCluster ? 1 : KEY_COUNT);
    }

    /**
     * Returns a future that succeeds as soon as {@code needed} of the replies have succeeded. It fails as soon as that
     * number can no longer be reached.
     */
    private static CompletableFuture<?> quorum(List<CompletableFuture<Object>> replies, int needed) {
        CompletableFuture<Boolean> quorum = new CompletableFuture<>();
        AtomicInteger successes = new AtomicInteger();
        AtomicInteger failures = new AtomicInteger();
        for (CompletableFuture<Object> reply : replies) {
            var _ = reply.whenComplete((value, failure) -> {
                if (failure == null && successes.incrementAndGet() == needed) {
                    quorum.complete(true);
                } else if (failure != null && failures.incrementAndGet() > replies.size() - needed) {
                    quorum.completeExceptionally(failure);
                }
            });
        }
        return quorum;
    }

    /**
     * Returns whether the failure is a cluster's {@code MOVED} redirection that the client could not follow. Redisson
     * reports that in several ways.
     */
    private static boolean isRedirection(Throwable failure) {
        return Problem.causes(failure)
                .anyMatch(cause -> cause instanceof RedisRedirectException
                        || cause instanceof RedisNodeNotFoundException
                        || String.valueOf(cause.getMessage()).contains("MOVED"));
    }

    /**
     * Describes the root cause of a failure, without the command that was sent. The outer exceptions only report that
     * there was no connection.
     */
    private static String reason(Throwable failure) {
        Throwable cause = Problem.rootCause(failure);
        return SENT.matcher(cause.getClass().getSimpleName() + ", " + cause.getMessage())
                .replaceFirst("");
    }

    /**
     * Reads Redis' version and eviction policy with {@code INFO}, and returns warnings if they are unsafe. The command
     * runs in a Lua script, because a client can send a script to any kind of Redis setup. {@code INFO} is used because
     * even servers that forbid {@code CONFIG} allow it.
     */
    List<String> readWarnings() {
        try {
            List<String> infos = readInfos(client.get());
            eviction =
                    infos.stream().flatMap(info -> findEviction(info).stream()).findFirst();
            return infos.stream()
                    .flatMap(info -> warnings(info).stream())
                    .distinct()
                    .toList();
        } catch (Throwable forbidden) {
            RedisSender.debug("Redis did not reply to INFO", forbidden);
            return List.of(
                    "The maxmemory-policy of Redis could not be read, so it may evict records before they expire."
                            + " INFO failed with: " + reason(forbidden)
                            + ". If that is a missing permission, grant +info to the Redis user."
                            + " Otherwise check that the policy is noeviction, or use this Redis only in front of a database");
        }
    }

    private static List<String> readInfos(RedissonClient client) {
        List<String> infos = new ArrayList<>();
        client.getScript(ByteArrayCodec.INSTANCE)
                .<Object>eval(
                        RScript.Mode.READ_WRITE, "return redis.call('INFO')", RScript.ReturnType.VALUE, replies -> {
                            replies.forEach(reply -> infos.add(new String((byte[]) reply, StandardCharsets.UTF_8)));
                            return infos;
                        });
        return infos;
    }

    /** Returns warnings about the eviction policy and the version in one server's {@code INFO} output. */
    static List<String> warnings(String info) {
        Map<String, String> facts = parse(info);
        List<String> warnings = new ArrayList<>();
        String policy = facts.getOrDefault("maxmemory_policy", "unknown");
        if (!policy.equals("noeviction")) {
            warnings.add("Redis may evict records before they expire: its maxmemory-policy is " + policy
                    + ", not noeviction. A call whose record was evicted can run again where Redis is the only store");
        }
        String version = facts.getOrDefault("redis_version", "unknown");
        if (!isRecent(version)) {
            warnings.add("Redis " + version + " is older than " + OLDEST_MAJOR + "." + OLDEST_MINOR
                    + ", the oldest version that is supported");
        }
        return warnings;
    }

    /** Returns the policy by which Redis evicts keys, if its first reply has shown that it does. */
    public Optional<String> eviction() {
        return eviction;
    }

    /** A server without a limit of memory evicts nothing, whatever its policy is. */
    private static Optional<String> findEviction(String info) {
        Map<String, String> facts = parse(info);
        return Optional.ofNullable(facts.get("maxmemory_policy"))
                .filter(policy -> !policy.equals("noeviction")
                        && !facts.getOrDefault("maxmemory", "0").equals("0"));
    }

    private static Map<String, String> parse(String info) {
        return LINE.matcher(info)
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2), (first, second) -> first));
    }

    private static boolean isRecent(String version) {
        Matcher numbers = VERSION.matcher(version);
        if (!numbers.matches()) {
            return false;
        }
        int major = Integer.parseInt(numbers.group(1));
        return major > OLDEST_MAJOR || (major == OLDEST_MAJOR && Integer.parseInt(numbers.group(2)) >= OLDEST_MINOR);
    }
}
