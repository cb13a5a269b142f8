// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.Idempotent;
import io.idempotent.InvalidOperationException;
import io.idempotent.StoreUnavailableException;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.ForwardingPool;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.jboss.weld.environment.se.ContainerLifecycleObserver;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** A lock without an SQL store asks the datasources that the application declares, of which there may be any number. */
class UnknownIsolationTest {
    @AutoClose
    private Application application;

    @AutoClose
    private final AgroalDataSource serializable =
            JtaServer.isolatedPool(TestDatabase.H2.newUrl(), 2, TransactionIsolation.SERIALIZABLE);

    /** Has a lock that an application with the memory store deploys. */
    @ApplicationScoped
    static class Desk {
        @Transactional
        @Idempotent(name = "lock", key = "tea", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public String lock() {
            return "ran";
        }

        @Transactional
        public <T> T inTransaction(Callable<T> work) throws Exception {
            return work.call();
        }
    }

    private Desk start(AgroalDataSource first, Map<String, String> more, Supplier<DataSource> second) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("idempotent.store", "memory");
        application = Application.start(
                TestDatabase.H2,
                first,
                settings,
                weld -> weld.addBeanClasses(Desk.class)
                        .addContainerLifecycleObserver(
                                ContainerLifecycleObserver.afterBeanDiscovery(beans -> addSecond(beans, second))));
        return application.bean(Desk.class);
    }

    private static void addSecond(AfterBeanDiscovery beans, Supplier<DataSource> second) {
        beans.addBean()
                .types(DataSource.class)
                .qualifiers(NamedLiteral.of("reports"), Any.Literal.INSTANCE)
                .name("reports")
                .scope(ApplicationScoped.class)
                .produceWith(any -> second.get());
    }

    private static AgroalDataSource newPool() {
        return JtaServer.pool(TestDatabase.H2.newUrl(), 2);
    }

    /** Returns a pool that throws as an inactive datasource of Quarkus does. */
    private static AgroalDataSource inactive() {
        return (AgroalDataSource) Proxy.newProxyInstance(
                AgroalDataSource.class.getClassLoader(),
                new Class<?>[] {AgroalDataSource.class},
                (pool, method, any) -> {
                    if (method.getName().equals("getConnection")) {
                        throw new IllegalStateException("The datasource is inactive");
                    }
                    return null;
                });
    }

    @Test
    void oneOfSeveralDatasourcesHasAHigherLevel_isNamed() {
        Desk desk = start(newPool(), Map.of(), () -> serializable);

        assertThatThrownBy(() -> desk.inTransaction(desk::lock))
                .isInstanceOf(InvalidOperationException.class)
                .hasMessageContainingAll("IDEMPOTENT-735", "datasource 'reports' has SERIALIZABLE");
    }

    /** A restart or a failover of its database can give a pool's new connections another level. */
    @Test
    void oneOfSeveralDatasourcesRisesAfterStartup_isNamed() throws Exception {
        AtomicReference<DataSource> reports = new AtomicReference<>();
        try (AgroalDataSource before = newPool()) {
            reports.set(before);
            Desk desk = start(
                    newPool(),
                    Map.of(),
                    () -> ForwardingPool.of((method, arguments) -> method.invoke(reports.get(), arguments)));
            assertThat(desk.inTransaction(desk::lock)).isEqualTo("ran");

            reports.set(serializable);

            // On a busy machine, a call may not wait for the pool's reply.
            Eventually.holds(
                    Duration.ofMinutes(1),
                    () -> catchThrowable(() -> desk.inTransaction(desk::lock))
                                    instanceof InvalidOperationException rejected
                            && String.valueOf(rejected.getMessage()).contains("'reports' has SERIALIZABLE"));
        }
    }

    @Test
    void callerThatHoldsTheLastConnectionOfOneOfSeveralDatasources_getsTheLock() throws Exception {
        try (AgroalDataSource reports = JtaServer.pool(TestDatabase.H2.newUrl(), 1)) {
            Desk desk = start(newPool(), Map.of(), () -> reports);

            assertThat(desk.inTransaction(() -> {
                        reports.getConnection().close();
                        return desk.lock();
                    }))
                    .isEqualTo("ran");
        }
    }

    @Test
    void inactiveDatasourceBesideAnotherOne_isIgnored() throws Exception {
        Desk desk = start(newPool(), Map.of(), UnknownIsolationTest::inactive);

        assertThat(desk.inTransaction(desk::lock)).isEqualTo("ran");
    }

    @Test
    void datasourceThatIsDown_makesTheLockUnavailable_untilItHasRespondedOnce() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean(true);
        AgroalDataSource pool = newPool();
        DataSource unsteady = (DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (isDown.get() && method.getName().equals("getConnection")) {
                        throw new SQLException("The database is down", "08001");
                    }
                    return method.invoke(pool, arguments);
                });
        Desk desk = start(pool, Map.of(), () -> unsteady);

        assertThatThrownBy(() -> desk.inTransaction(desk::lock)).isInstanceOf(StoreUnavailableException.class);
        isDown.set(false);
        assertThat(desk.inTransaction(desk::lock)).isEqualTo("ran");
        isDown.set(true);
        assertThat(desk.inTransaction(desk::lock)).isEqualTo("ran");
    }

    @Test
    void noDatasourceToAsk_rejectsOnlyALockThatJoins() {
        Desk desk = start(inactive(), Map.of(), UnknownIsolationTest::inactive);

        assertThatThrownBy(() -> desk.inTransaction(desk::lock))
                .isInstanceOf(InvalidOperationException.class)
                .hasMessageContainingAll("IDEMPOTENT-890", "REQUIRES_NEW", "lock:890");
        assertThat(desk.lock()).isEqualTo("ran");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock:890", "lock:735"})
    void noDatasourceToAsk_canBeSuppressed(String entry) throws Exception {
        Desk desk = start(inactive(), Map.of("idempotent.suppress-checks", entry), UnknownIsolationTest::inactive);

        assertThat(desk.inTransaction(desk::lock)).isEqualTo("ran");
    }
}
