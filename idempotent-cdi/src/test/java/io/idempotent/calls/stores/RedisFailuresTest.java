// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Qualifier;
import jakarta.inject.Singleton;

import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.StoreUnavailableException;
import io.idempotent.calls.OnRedis;
import io.idempotent.calls.Receipt;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Redis that is absent, full, busy or emptied while calls run. */
@Tag("slow")
class RedisFailuresTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final RedisProcess redis = RedisProcess.notStarted();
    private final String order = OnRedis.anyOrder();

    @AfterEach
    void stop() {
        redis.close();
    }

    @Test
    void absentAtTheStart_isUsedOnceItIsThere() throws Exception {
        try (OnRedis on = OnRedis.at(redis.address())) {
            assertThatThrownBy(() -> on.book(order)).isInstanceOf(StoreUnavailableException.class);
            redis.start();
            Eventually.holds(PATIENCE, () -> on.books(order));

            assertThat(on.books(order)).isTrue();
            assertThat(on.rows(order)).isEqualTo(1);
        }
    }

    @Test
    void absentAtTheStart_leavesTheDatabaseAlone_untilItIsThere() throws Exception {
        try (OnRedis on = OnRedis.inFrontOfTheDatabase(redis.address())) {
            Receipt first = on.book(order);
            assertThat(on.book(order)).isEqualTo(first);
            redis.start();
            Eventually.holds(PATIENCE, () -> on.books(OnRedis.anyOrder()) && !isEmpty());

            assertThat(on.book(order)).isEqualTo(first);
            assertThat(on.rows(order)).isEqualTo(1);
        }
    }

    private boolean isEmpty() {
        return redis.keys("*").isEmpty();
    }

    @Test
    void fullWhenTheCallCompletes_doesNotChangeTheResult_andDuplicatesReplayFromTheDatabase() throws Exception {
        redis.start();
        try (OnRedis on = OnRedis.inFrontOfTheDatabase(redis.address())) {
            on.on(order, () -> redis.command("CONFIG", "SET", "maxmemory", "1"));
            Receipt first = on.book(order);

            assertThat(on.book(order)).isEqualTo(first);
            redis.command("CONFIG", "SET", "maxmemory", "0");
            Eventually.holds(PATIENCE, () -> on.books(order));
            assertThat(on.book(order)).isEqualTo(first);
            assertThat(on.rows(order)).isEqualTo(1);
        }
    }

    @Test
    void evictedRecord_isReplayedFromTheDatabase() throws Exception {
        redis.start();
        try (OnRedis on = OnRedis.inFrontOfTheDatabase(redis.address())) {
            Receipt first = on.book(order);
            assertThat(isEmpty()).isFalse();
            evictEverything();
            assertThat(isEmpty()).isTrue();

            assertThat(on.book(order)).isEqualTo(first);
            assertThat(on.rows(order)).isEqualTo(1);
        }
    }

    @Test
    void evictedWhileTheCallRuns_isStillOneRun() throws Exception {
        redis.start();
        try (OnRedis on = OnRedis.inFrontOfTheDatabase(redis.address())) {
            on.on(order, () -> {
                evictEverything();
                try (OtherThread other = new OtherThread()) {
                    assertThatThrownBy(() -> other.does(() -> on.book(order)))
                            .hasCauseInstanceOf(io.idempotent.OperationInProgressException.class);
                }
            });
            Receipt first = on.book(order);

            assertThat(on.book(order)).isEqualTo(first);
            assertThat(on.rows(order)).isEqualTo(1);
        }
    }

    /** Every write makes room for itself first. */
    private void evictEverything() {
        redis.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        redis.command("CONFIG", "SET", "maxmemory", "1");
        Eventually.holds(PATIENCE, () -> {
            redis.command("SET", "any", "any");
            return isEmpty();
        });
        redis.command("CONFIG", "SET", "maxmemory", "0");
        redis.command("CONFIG", "SET", "maxmemory-policy", "noeviction");
    }

    @Test
    void busy_leavesTheDatabaseAlone() throws Exception {
        redis.start();
        try (OnRedis on = OnRedis.inFrontOfTheDatabase(redis.address());
                OtherThread other = new OtherThread()) {
            Receipt first = on.book(order);
            redis.command("CONFIG", "SET", "busy-reply-threshold", "10");
            var endless = other.begins(() -> redis.command("EVAL", "while true do end", "0"));
            Eventually.holds(PATIENCE, () -> redis.command("PING").toString().contains("BUSY"));
            String another = OnRedis.anyOrder();
            Receipt second = on.book(another);

            assertThat(on.book(another)).isEqualTo(second);
            assertThat(on.book(order)).isEqualTo(first);
            redis.command("SCRIPT", "KILL");
            endless.get();
            assertThat(on.rows(another)).isEqualTo(1);
        }
    }

    private void pause(Duration length) {
        redis.command("CLIENT", "PAUSE", "" + length.toMillis(), "ALL");
    }

    /** A volatile call has no other store, so it waits for a slow Redis. */
    @Test
    void slow_isWaitedFor_whereThereIsNoDatabase() throws Exception {
        redis.start();
        try (OnRedis on = OnRedis.at(redis.address())) {
            on.book(OnRedis.anyOrder());
            pause(Duration.ofMillis(1500));

            assertThat(on.books(order)).isTrue();
        }
    }

    @Test
    void hanging_isNotWaitedFor_whereThereIsADatabase() throws Exception {
        redis.start();
        try (OnRedis on = OnRedis.start(Map.of(
                "idempotent.redis.address",
                redis.address(),
                "idempotent.datasource",
                "default",
                "idempotent.redis.max-durable-timeout",
                ""))) {
            on.book(OnRedis.anyOrder());
            pause(PATIENCE.multipliedBy(4));
            long begin = System.nanoTime();

            assertThat(on.books(order)).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(PATIENCE.dividedBy(2));
        }
    }

    /** An application's own client. */
    @ApplicationScoped
    public static class OwnClient {
        private static final java.util.concurrent.atomic.AtomicReference<RedissonClient> CLIENT =
                new java.util.concurrent.atomic.AtomicReference<>();

        @Produces
        @ApplicationScoped
        RedissonClient client() {
            return CLIENT.get();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "idempotent.redis.address, '', ''",
        "idempotent.redis.address, unused, ', which overrides idempotent.redis.address'",
        "idempotent.redis.config-file, unused.yaml, ', which overrides idempotent.redis.config-file'"
    })
    void applicationsOwnClient_isUsed_namedAtStartup_andLeftRunning(String setting, String value, String overrides)
            throws Exception {
        redis.start();
        Config config = new Config();
        config.useSingleServer()
                .setAddress(redis.address())
                .setConnectionMinimumIdleSize(1)
                .setTimeout(Math.toIntExact(PATIENCE.toMillis()));
        RedissonClient client = Redisson.create(config);
        OwnClient.CLIENT.set(client);
        try {
            try (LogBook startup = LogBook.open();
                    OnRedis on = OnRedis.start(Map.of(setting, value), OwnClient.class)) {
                assertThat(startup.activity())
                        .anyMatch(line -> line.endsWith(redis.port() + " through the application's RedissonClient bean"
                                + overrides + " (key prefix 'idempotent:')"));
                Receipt first = on.book(order);
                assertThat(on.book(order)).isEqualTo(first);
                assertThat(isEmpty()).isFalse();
            }
            assertThat(client.isShutdown()).isFalse();
            assertThat(client.getBucket("still").isExists()).isFalse();
        } finally {
            client.shutdown();
        }
    }

    /** Connects at once, as the usual producer does, and so fails while Redis is down. */
    private static RedissonClient connect() {
        return Redisson.create(ownConfig());
    }

    private static Config ownConfig() {
        Config config = new Config();
        config.useSingleServer()
                .setAddress(ConfigProvider.getConfig().getValue("own.address", String.class))
                .setConnectionMinimumIdleSize(1)
                .setRetryAttempts(0)
                .setTimeout(Math.toIntExact(PATIENCE.toMillis()));
        return config;
    }

    @Dependent
    public static class ApplicationScopedClient {
        @Produces
        @ApplicationScoped
        RedissonClient client() {
            return connect();
        }

        void close(@Disposes RedissonClient client) {
            client.shutdown();
        }
    }

    @Dependent
    public static class SingletonClient {
        @Produces
        @Singleton
        RedissonClient client() {
            return connect();
        }

        void close(@Disposes RedissonClient client) {
            client.shutdown();
        }
    }

    @Dependent
    public static class DependentClient {
        @Produces
        @Dependent
        RedissonClient client() {
            return connect();
        }

        void close(@Disposes RedissonClient client) {
            client.shutdown();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ApplicationScopedClient.class, SingletonClient.class, DependentClient.class})
    void clientThatCannotBeProducedYet_isAnOutage(Class<?> producer) throws Exception {
        try (LogBook log = LogBook.open();
                OnRedis on = OnRedis.start(
                        Map.of("own.address", redis.address(), "idempotent.datasource", "default"), producer)) {
            IdempotentOperation<String> count = on.application()
                    .bean(Idempotency.class)
                    .operation("count", String.class)
                    .durability(Durability.VOLATILE)
                    .build();
            Receipt first = on.book(order);
            assertThat(on.book(order)).isEqualTo(first);
            assertThatThrownBy(() -> count.key(order).call(() -> "early"))
                    .isInstanceOf(StoreUnavailableException.class);
            assertThat(log.warnings()).anyMatch(line -> line.startsWith("IDEMPOTENT-431"));

            redis.start();

            Eventually.holds(PATIENCE, () -> on.books(OnRedis.anyOrder()) && !isEmpty());
            assertThat(log.warnings()).noneMatch(line -> line.startsWith("IDEMPOTENT-801"));
            assertThat(count.key(order).call(() -> "first")).isEqualTo("first");
            assertThat(count.key(order).call(() -> "second")).isEqualTo("first");
            assertThat(on.book(order)).isEqualTo(first);
            assertThat(on.rows(order)).isOne();
        }
    }

    /** Creates a client, and then fails while it warms a cache up. */
    @Dependent
    public static class LeakingClient {
        private static final List<RedissonClient> LEAKED = new CopyOnWriteArrayList<>();

        @Produces
        @ApplicationScoped
        RedissonClient client() {
            RedissonClient client = Redisson.create(ownConfig().setLazyInitialization(true));
            LEAKED.add(client);
            throw new IllegalStateException(
                    "The cache has " + client.getMap("prices").size() + " prices");
        }
    }

    /** If Redis is down, the producer throws the exception of an outage, but its client keeps running all the same. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void producerThatLeavesAClientBehind_isCalledRarely(boolean isRedisUp) throws Exception {
        if (isRedisUp) {
            redis.start();
        }
        try (LogBook log = LogBook.open();
                OnRedis on = OnRedis.start(
                        Map.of("own.address", redis.address(), "idempotent.datasource", "default"),
                        LeakingClient.class)) {
            Eventually.holds(PATIENCE, () -> on.books(order) && LeakingClient.LEAKED.size() >= 2);

            assertThat(log.warnings()).anyMatch(line -> line.matches("IDEMPOTENT-801 .* 8 more seconds.*"));
            assertThat(on.rows(order)).isOne();
        } finally {
            LeakingClient.LEAKED.forEach(RedissonClient::shutdown);
            LeakingClient.LEAKED.clear();
        }
    }

    /** Sends a command with a client that connects lazily, and so leaves that client running if Redis is down. */
    @Dependent
    public static class WarmedUpClient {
        private static final List<RedissonClient> CREATED = new CopyOnWriteArrayList<>();

        @Produces
        @ApplicationScoped
        RedissonClient client() {
            RedissonClient client = Redisson.create(ownConfig().setLazyInitialization(true));
            CREATED.add(client);
            client.getMap("prices").clear();
            return client;
        }
    }

    /** Each try that has waited for its back-off logs a warning. */
    @Test
    void clientThatTheApplicationHasProduced_isUsedWithoutABackoff() throws Exception {
        try (OnRedis on = OnRedis.start(
                Map.of("own.address", redis.address(), "idempotent.datasource", "default"), WarmedUpClient.class)) {
            Eventually.holds(PATIENCE, () -> on.books(order) && WarmedUpClient.CREATED.size() >= 2);
            redis.start();
            on.application().bean(RedissonClient.class).getConfig();

            try (LogBook log = LogBook.open()) {
                Eventually.holds(PATIENCE, () -> on.books(OnRedis.anyOrder()) && !isEmpty());

                assertThat(log.warnings()).noneMatch(line -> line.startsWith("IDEMPOTENT-801"));
            }
        } finally {
            WarmedUpClient.CREATED.forEach(RedissonClient::shutdown);
            WarmedUpClient.CREATED.clear();
        }
    }

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Purpose {
        String value();
    }

    @Dependent
    public static class QualifiedClients {
        @Produces
        @Purpose("sessions")
        RedissonClient sessions() {
            throw new AssertionError("The library must not choose this client");
        }

        @Produces
        @Purpose("cache")
        RedissonClient cache() {
            return sessions();
        }
    }

    @Test
    void severalClients_needADefaultOrAnAddress() throws Exception {
        redis.start();
        assertThatThrownBy(() -> OnRedis.start(Map.of("idempotent.datasource", "default"), QualifiedClients.class))
                .hasMessageContaining("IDEMPOTENT-791");
        try (OnRedis on = OnRedis.at(redis.address(), QualifiedClients.class)) {
            assertThat(on.books(order)).isTrue();
        }
        try (OnRedis on =
                OnRedis.start(Map.of("own.address", redis.address()), QualifiedClients.class, SingletonClient.class)) {
            assertThat(on.books(order)).isTrue();
            assertThat(on.rows(order))
                    .as("rows of a replay from the same Redis")
                    .isZero();
        }
    }
}
