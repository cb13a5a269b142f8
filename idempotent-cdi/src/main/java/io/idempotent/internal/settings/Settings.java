// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.settings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.idempotent.spi.HttpSettings;

/**
 * The library's settings, read once at start. Their names, defaults, units and consequences are in {@code
 * docs/settings.md}, which a test compares with {@link SettingsReader}.
 *
 * @param isInMemory whether this process's memory is the store, for tests and first steps
 * @param datasource names the database; empty for none
 * @param schema what to do about our tables
 * @param schemaName the schema that has them; empty to find it
 * @param lease of operations that name none
 * @param shutdownTimeout how long a shutdown waits for running calls
 * @param maxResult how many bytes of a result are stored at most
 * @param rollback which checked exceptions roll back
 * @param rollsBackErrorStatus whether a returned 5xx, or a status that releases the key, rolls back
 * @param rejectsReusedChildKeys whether a child key binds its call to the payload, even after a failure
 * @param waiting how duplicates wait for a running call
 * @param redis how Redis is used
 * @param sqlRetention how long the database retains a record whose operation names no retention
 * @param maxNested how many calls within a caller's transaction may reserve at once
 * @param reservesInAutoCommit whether a reservation does without {@code REQUIRES_NEW} if the database allows that
 * @param defersBatchCompletion whether the items of a batch are completed together if the database allows that
 * @param numberBlock how many document numbers are drawn at once
 * @param reconcile how abandoned attempts are looked after
 * @param records what operators can see of keys
 * @param encryption the keys that encrypt stored outcomes
 * @param usesMicrometer whether a {@code MeterRegistry} bean gets the metrics
 * @param http how requests with an idempotency key are handled
 * @param replays what is replayed behind the application's providers
 * @param suppressedChecks the checks that the application has turned off
 * @param deprecated the settings that replace a constant
 * @param problems what is wrong with them; each of these counts as its default
 */
public record Settings(
        boolean isInMemory,
        Optional<String> datasource,
        SchemaMode schema,
        Optional<String> schemaName,
        Duration lease,
        Duration shutdownTimeout,
        int maxResult,
        Rollback rollback,
        boolean rollsBackErrorStatus,
        boolean rejectsReusedChildKeys,
        Waiting waiting,
        Redis redis,
        Duration sqlRetention,
        int maxNested,
        boolean reservesInAutoCommit,
        boolean defersBatchCompletion,
        int numberBlock,
        Reconciling reconcile,
        Records records,
        EncryptionKeys encryption,
        boolean usesMicrometer,
        HttpSettings http,
        Replays replays,
        Set<Findings.Suppression> suppressedChecks,
        DeprecatedSettings deprecated,
        List<Problem> problems) {

    /**
     * What operators can see of keys.
     *
     * @param storesKeys whether a record has its key in clear text, beside the digest
     * @param showsKeys whether the records API and the console show that text
     */
    public record Records(boolean storesKeys, boolean showsKeys) {}

    /**
     * The settings for replays of responses that the application's JAX-RS providers can change.
     *
     * @param isExact whether a retry gets the bytes that were sent, whatever the analysis of the providers has found
     * @param isStrict whether an unfiltered outcome is withheld if the analysis has found an opaque provider
     * @param repeatableProviders the names of the classes that are declared repeatable
     */
    public record Replays(boolean isExact, boolean isStrict, Set<String> repeatableProviders) {}

    /**
     * Which checked exceptions roll back a method's own transaction.
     *
     * @param onInfrastructure whether an I/O, SQL, messaging, timeout or interruption failure does in any case
     */
    public record Rollback(boolean onAnyException, boolean onInfrastructure) {}

    /**
     * How duplicates wait for a running call.
     *
     * @param headerLimit how long a request with a header key waits by default
     * @param maxCalls how many calls wait at once; empty for a share of the server's threads
     */
    public record Waiting(Duration headerLimit, Optional<Integer> maxCalls) {}

    /** Whether calls share one connection to each Redis node. */
    public enum Sharing {
        NEVER,
        IF_SAFE,
        ALWAYS
    }

    /** How Redis is used. */
    public record Redis(
            Optional<String> address,
            Optional<String> configFile,
            String keyPrefix,
            Duration timeout,
            Duration maxDurableTimeout,
            Duration retention,
            Sharing sharing) {

        public boolean isConfigured() {
            return address.isPresent() || configFile.isPresent();
        }

        /** Without the address, which may contain a password. */
        @Override
        public String toString() {
            return "Redis[configFile=" + configFile + ", keyPrefix=" + keyPrefix + ", timeout=" + timeout
                    + ", maxDurableTimeout=" + maxDurableTimeout + ", retention=" + retention + ", sharing="
                    + sharing + "]";
        }
    }

    /**
     * How the job works; all durations are positive.
     *
     * @param interval from the beginning of one round to that of the next
     * @param batch how many records are looked at together
     * @param turn how long one node has to ask about a record before another may
     * @param pause how long the application is not asked again after the first time that it did not know; doubled each time
     * @param longestPause how long at most
     */
    public record Reconciling(Duration interval, int batch, Duration turn, Duration pause, Duration longestPause) {}
}
