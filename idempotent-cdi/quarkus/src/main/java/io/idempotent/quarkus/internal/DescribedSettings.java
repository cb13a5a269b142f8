// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.quarkus.internal;

import java.util.Optional;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;

/**
 * Describes the settings to IDEs, which complete {@code application.properties} from the mappings on the class path.
 * Quarkus itself never registers this mapping, so the library alone reads and checks the values.
 */
@ConfigMapping(prefix = "idempotent")
public interface DescribedSettings {
    /** The JTA datasource that your methods write to, if the library cannot find it. */
    @WithName("datasource")
    Optional<String> datasource();

    /** Whether startup creates the tables, only checks them, or does neither. */
    @WithName("schema")
    @WithDefault("create")
    String schema();

    /** The Redis server. */
    @WithName("redis.address")
    Optional<String> redisAddress();

    /** A Redisson YAML file, for Sentinel or Cluster. */
    @WithName("redis.config-file")
    Optional<String> redisConfigFile();

    /** {@code auto} uses the datasource and Redis that you have configured. */
    @WithName("store")
    @WithDefault("auto")
    String store();

    /** How long a key stays locked after a crash. */
    @WithName("lease")
    @WithDefault("30s")
    String lease();

    /** How long a shutdown waits for running calls. */
    @WithName("shutdown-timeout")
    @WithDefault("20s")
    String shutdownTimeout();

    /** The largest result or HTTP response that is stored. */
    @WithName("max-result")
    @WithDefault("8388608")
    String maxResult();

    /** The keys that encrypt results. */
    @WithName("encryption.keys")
    Optional<String> encryptionKeys();

    /** Replays only encrypted results, so that nobody can forge one. */
    @WithName("encryption.reject-unencrypted")
    @WithDefault("false")
    boolean encryptionRejectUnencrypted();

    /** Publishes metrics to Micrometer. */
    @WithName("micrometer.enabled")
    @WithDefault("true")
    boolean micrometerEnabled();

    /** Publishes metrics at the server's {@code /metrics}, which may need no login. */
    @WithName("microprofile-metrics.enabled")
    @WithDefault("false")
    boolean microprofileMetricsEnabled();

    /** Turns a warning or check off for a class, by its message number. */
    @WithName("suppress-checks")
    Optional<String> suppressChecks();

    /** The schema of the library's tables, which all tenants share. */
    @WithName("sql.schema-name")
    Optional<String> sqlSchemaName();

    /** The prefix of the library's tables. */
    @WithName("sql.table-prefix")
    Optional<String> sqlTablePrefix();

    /** How long a record is retained (its TTL) if the operation sets no {@code retention}. */
    @WithName("sql.retention")
    Optional<String> sqlRetention();

    /** The timeout of the library's statements. */
    @WithName("sql.statement-timeout")
    @WithDefault("5s")
    String sqlStatementTimeout();

    /** How many calls can take a second connection at once. */
    @WithName("sql.max-nested")
    @WithDefault("8")
    String sqlMaxNested();

    /**
     * On PostgreSQL, MariaDB and MySQL, reserves a key with an auto-commit statement, which takes fewer round trips
     * than {@code REQUIRES_NEW}.
     */
    @WithName("sql.auto-commit-reservation")
    @WithDefault("false")
    boolean sqlAutoCommitReservation();

    /** On the same three databases, concurrent reservations share a transaction. */
    @WithName("sql.group-reservations")
    @WithDefault("false")
    boolean sqlGroupReservations();

    /** On MariaDB and MySQL, completes a batch with one statement. */
    @WithName("sql.deferred-batch-completion")
    @WithDefault("true")
    boolean sqlDeferredBatchCompletion();

    /** How many document numbers a node draws at once. */
    @WithName("sql.number-block")
    @WithDefault("1")
    String sqlNumberBlock();

    /** Stores keys in clear text, beside their digests. */
    @WithName("records.store-keys")
    @WithDefault("true")
    boolean recordsStoreKeys();

    /** Shows the keys in the operator console. */
    @WithName("records.show-keys")
    @WithDefault("false")
    boolean recordsShowKeys();

    /** The beginning of every Redis key. */
    @WithName("redis.key-prefix")
    Optional<String> redisKeyPrefix();

    /** How long a call waits for a reply before Redis counts as down. */
    @WithName("redis.timeout")
    @WithDefault("900ms")
    String redisTimeout();

    /** The longest that a call waits for Redis if it can continue on the database. */
    @WithName("redis.max-durable-timeout")
    @WithDefault("400ms")
    String redisMaxDurableTimeout();

    /** How long a record in Redis alone is retained if the operation sets no {@code retention}. */
    @WithName("redis.retention")
    Optional<String> redisRetention();

    /** Calls share one connection per node, which is faster. */
    @WithName("redis.shared-connection")
    @WithDefault("true")
    boolean redisSharedConnection();

    /** The header for keys and tokens. */
    @WithName("http.key-header")
    @WithDefault("Idempotency-Key")
    String httpKeyHeader();

    /** Accepts header keys and tokens from anonymous clients, which share their keys. */
    @WithName("http.allow-anonymous")
    @WithDefault("false")
    boolean httpAllowAnonymous();

    /** Declares these providers repeatable, if you cannot annotate them with {@code @RepeatableProvider}. */
    @WithName("http.repeatable-providers")
    Optional<String> httpRepeatableProviders();

    /** Replaces the application's URL in the {@code type} of problem documents. */
    @WithName("http.problem-base")
    Optional<String> httpProblemBase();

    /** A body that is larger after decompression gets 413. */
    @WithName("http.max-request-body")
    @WithDefault("33554432")
    String httpMaxRequestBody();

    /** The keys that sign tokens. */
    @WithName("http.token.keys")
    Optional<String> httpTokenKeys();

    /** How long a token is valid. */
    @WithName("http.token.lifetime")
    @WithDefault("30m")
    String httpTokenLifetime();

    /** Enables the console for this role. */
    @WithName("http.operators-role")
    Optional<String> httpOperatorsRole();

    /** How many tokens a caller can get from one node in a minute. */
    @WithName("http.token.per-minute")
    @WithDefault("60")
    String httpTokenPerMinute();

    /** How often each node scans for expired leases. */
    @WithName("reconcile.interval")
    @WithDefault("10s")
    String reconcileInterval();

    /** How long a {@code Reconciler} may take. */
    @WithName("reconcile.turn")
    @WithDefault("5m")
    String reconcileTurn();

    /**
     * How long a duplicate with a header key waits before it gets 409. It does not apply to tokens, or with {@code
     * whenSucceeded = RUN_AGAIN}.
     */
    @WithName("http.wait-limit")
    @WithDefault("10s")
    String httpWaitLimit();

    /** How many duplicates may wait on a node at once. */
    @WithName("max-waiting-calls")
    @WithDefault("auto")
    String maxWaitingCalls();
}
