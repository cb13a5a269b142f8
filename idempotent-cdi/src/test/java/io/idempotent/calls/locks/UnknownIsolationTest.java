// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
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
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.jboss.weld.environment.se.ContainerLifecycleObserver;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
