// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.OperationInProgressException;
import io.idempotent.StoreUnavailableException;
import io.idempotent.calls.OnRedis;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Redis, or every connection to the database, hangs: calls that do not need it go on, and keep their leases. {@code
 * RedisTimeoutsTest} asserts how long a call waits.
 */
@Tag("slow")
class UnresponsiveStoresTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Longer than the leases here. */
    private static final Duration HANGING = Duration.ofSeconds(4);

    private static final Map<String, String> DEFAULT_TIMEOUTS =
            Map.of("idempotent.redis.timeout", "", "idempotent.redis.max-durable-timeout", "");

    private final RedisProcess redis = RedisProcess.started();
    private final String order = OnRedis.anyOrder();

    @AfterEach
    void stop() {
        redis.close();
    }

    /** The same work, remembered in the database or in Redis alone. */
    @ApplicationScoped
    public static class Till {
        @Inject
        Steps steps;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(key = "#{order}", lease = "PT3S")
        public String durable(String order) throws Exception {
            steps.take(order);
            return order;
        }

        @Idempotent(key = "#{order}", lease = "PT3S", durability = Durability.VOLATILE)
        public String inRedis(String order) throws Exception {
            steps.take(order);
            return order;
        }
    }

    private Application start(String address, int connections, Map<String, String> timeouts) {
        Map<String, String> settings = new HashMap<>(timeouts);
        settings.put("idempotent.datasource", "default");
        settings.put("idempotent.redis.address", address);
        return Application.start(
                TestDatabase.H2,
                JtaServer.pool(TestDatabase.H2.newUrl(), connections),
                settings,
                Till.class,
                Steps.class);
    }

    private interface Call {
        String on(String order) throws Exception;
    }

    /** Holds a call within its method while something happens, then lets it end. */
    private void during(Application application, Call call, JtaServer.Action happening) throws Exception {
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch mayLeave = new CountDownLatch(1);
        application.bean(Steps.class).on(order, () -> {
            inside.countDown();
            assertThat(mayLeave.await(240, TimeUnit.SECONDS)).isTrue();
        });
        try (OtherThread other = new OtherThread()) {
            Future<String> result = other.begins(() -> call.on(order));
            assertThat(inside.await(240, TimeUnit.SECONDS)).isTrue();
            happening.run();
            assertThatThrownBy(() -> call.on(order)).isInstanceOf(OperationInProgressException.class);
            mayLeave.countDown();
            assertThat(result.get(240, TimeUnit.SECONDS)).isEqualTo(order);
        } finally {
            mayLeave.countDown();
        }
    }

    @Test
    void redisThatHangs_blocksNoCall_expiresNoLease_andIsLoggedOnce() throws Exception {
        try (LogBook log = LogBook.open();
                Application application = start(redis.address(), 60, DEFAULT_TIMEOUTS)) {
            Till till = application.bean(Till.class);
            till.inRedis(OnRedis.anyOrder());
            during(application, till::durable, () -> {
                redis.freeze();
                callAllTheTime(till);
            });
            redis.thaw();
            Eventually.holds(PATIENCE, () -> answers(till));

            assertThat(log.said().stream().filter(said -> said.contains("Redis at")))
                    .satisfiesExactly(
                            away -> assertThat(away)
                                    .contains("127.0.0.1:" + redis.port() + " does not respond: no reply within"),
                            back -> assertThat(back).contains("127.0.0.1:" + redis.port() + " responds again"));
        }
    }

    private static boolean answers(Till till) {
        try {
            return !till.inRedis(OnRedis.anyOrder()).isEmpty();
        } catch (StoreUnavailableException notYet) {
            return false;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void callAllTheTime(Till till) throws Exception {
        long end = System.nanoTime() + HANGING.toNanos();
        while (System.nanoTime() - end < 0) {
            till.durable(OnRedis.anyOrder());
            assertThatThrownBy(() -> till.inRedis(OnRedis.anyOrder())).isInstanceOf(StoreUnavailableException.class);
        }
    }

    @Test
    void exhaustedConnectionPool_letsNoLeaseExpireInRedis() throws Exception {
        int connections = 4;
        try (Application application = start(redis.address(), connections, Map.of())) {
            DataSource source = application.bean(DataSource.class);
            List<Connection> taken = new ArrayList<>();
            Till till = application.bean(Till.class);
            during(application, till::inRedis, () -> {
                for (int i = 0; i < connections; i++) {
                    taken.add(source.getConnection());
                }
                LockSupport.parkNanos(HANGING.toNanos());
            });
            for (Connection connection : taken) {
                connection.close();
            }
        }
    }

    @Test
    void wrongPassword_isLoggedAtStartup_withoutIt() throws Exception {
        redis.command("CONFIG", "SET", "requirepass", "right");
        try (LogBook log = LogBook.open();
                Application application = start("redis://:wrong-secret@127.0.0.1:" + redis.port(), 60, Map.of())) {
            assertThat(application.bean(Till.class).durable(order)).isEqualTo(order);

            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("Redis at 127.0.0.1:" + redis.port() + " does not respond", "WRONGPASS");
            assertThat(log.said()).noneMatch(said -> said.contains("wrong-secret"));
        }
    }
}
