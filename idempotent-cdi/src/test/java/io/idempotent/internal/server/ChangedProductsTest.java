// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.interceptor.InvocationContext;

import io.idempotent.internal.feature.job.timer.Schedulers;
import io.idempotent.internal.server.jpa.EclipseLinkFlush;
import io.idempotent.internal.server.jpa.HibernateFactories;
import io.idempotent.internal.server.quarkus.ReactiveTransactions;
import io.idempotent.testing.Application;
import io.idempotent.testing.BareServer;
import io.idempotent.testing.ChangedProduct;
import io.idempotent.testing.ChangedProduct.Outcome;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A product that lacks a name causes one warning. The server tests check that the real products cause none. */
@Tag("smoke")
class ChangedProductsTest {
    /** The stand-ins for Vert.x have the shape of version 5, and a context in which {@code @Transactional} is active. */
    private static final String PRODUCTS = """
            io.quarkus.runtime: class StartupEvent {}
            io.quarkus.runtime: class BlockingOperationControl {}
            io.quarkus.hibernate.orm: class PersistenceUnit {}
            io.quarkus.hibernate.orm.runtime.tenant: class TenantResolver {}
            io.quarkus.reactive.transaction.runtime: class TransactionalInterceptorBase { \
                public static final String TRANSACTIONAL_METHOD_KEY = "flag.of.this.version"; }
            io.quarkus.narayana.jta: class QuarkusTransaction {}
            io.quarkus.scheduler: class Scheduled {}
            io.quarkus.scheduler: class Scheduler {}
            io.quarkus.scheduler: class ScheduledExecution { public Trigger getTrigger() { return new Trigger(); } }
            io.quarkus.scheduler: class Trigger { public String getId() { return "job"; } \
                public String getMethodDescription() { return null; } \
                public Object getNextFireTime() { return java.time.Instant.now().plusSeconds(5400); } }
            org.hibernate: class Session {}
            org.hibernate.internal: class SessionFactoryRegistry { Object sessionFactoryMap = java.util.Map.of(); \
                public static final Object INSTANCE = new SessionFactoryRegistry(); }
            org.hibernate.proxy: class HibernateProxy {}
            org.hibernate.annotations: class TenantId {}
            org.hibernate.context.spi: class CurrentTenantIdentifierResolver {}
            org.hibernate.engine.jdbc.connections.spi: class MultiTenantConnectionProvider {}
            org.hibernate.reactive.provider: class ReactivePersistenceProvider {}
            org.hibernate.reactive.mutiny: interface Mutiny { \
                interface Session { Object currentTransaction(); } interface StatelessSession extends Session {} }
            org.eclipse.persistence.internal.sessions: class RepeatableWriteUnitOfWork { boolean isWithinFlush; \
                public boolean isMergePending() { return true; } public Object getParent() { return this; } \
                public Object getUnitOfWorkChangeSet() { return this; } public boolean hasChanges() { return true; } \
                public void setWasTransactionBegunPrematurely(boolean hasBegun) {} \
                public Object getTransactionMutex() { return new java.util.concurrent.Semaphore(1); } }
            org.eclipse.persistence.transaction: class AbstractSynchronizationListener { \
                Object unitOfWork = new org.eclipse.persistence.internal.sessions.RepeatableWriteUnitOfWork(); }
            com.sun.enterprise.transaction: class JavaEETransactionImpl { Object interposedSyncs = java.util.List.of(); \
                Object syncs = java.util.List.of(new org.eclipse.persistence.transaction.AbstractSynchronizationListener()); \
                public boolean isLocalTx() { return true; } }
            org.wildfly.transaction.client: class LocalTransaction { public int getTransactionTimeout() { return 60; } }
            org.wildfly.transaction.client: class ContextTransactionManager { \
                public static Object getInstance() { return new ContextTransactionManager(); } \
                public Object getTransaction() { return new LocalTransaction(); } }
            com.arjuna.ats.jta: class TransactionManager { \
                public static Object transactionManager() { return new TransactionManager(); } \
                public Object getTransaction() { return null; } }
            jakarta.ejb: interface Timer { default boolean isCalendarTimer() { return false; } \
                default java.io.Serializable getInfo() { return null; } \
                default long getTimeRemaining() { return 7_200_000; } }
            org.jboss.as.ejb3.timerservice: class TimerImpl implements jakarta.ejb.Timer { \
                long intervalDuration = 3_600_000; }
            org.jboss.as.ejb3.timerservice.distributable: class OOBTimer implements jakarta.ejb.Timer {}
            com.ibm.ejs.container: class TimerNpImpl implements jakarta.ejb.Timer { long ivInterval; }
            com.ibm.ejs.container: class PersistentTimer implements jakarta.ejb.Timer { \
                Object cachedTaskHandler = new Object() { long interval; }; }
            io.vertx.core: interface Vertx { static Context currentContext() { return new Context() {}; } }
            io.vertx.core: interface Context { \
                default void executeBlocking(java.util.concurrent.Callable<?> task, boolean ordered) {} \
                default Vertx owner() { return new io.vertx.core.internal.VertxInternal() {}; } \
                default Object getLocal(io.vertx.core.spi.context.storage.ContextLocal key) { \
                    return new java.util.concurrent.ConcurrentHashMap<>(java.util.Map.of("flag.of.this.version", true)); } }
            io.vertx.core.spi.context.storage: class ContextLocal {}
            io.vertx.core.internal: interface VertxInternal extends io.vertx.core.Vertx { default Object contextLocals() { \
                return java.util.List.of(new io.vertx.core.spi.context.storage.ContextLocal()); } }
            """;

    @TempDir
    static Path standIns;

    /** A use of the library, with its result beside intact products. A timer's result is the hours until its next tick. */
    enum Use implements Callable<Object> {
        STARTUP(""),
        HIBERNATE_REGISTRY("Optional[{}]"),
        ECLIPSELINK_FLUSH("true"),
        REACTIVE_TRANSACTION("true"),
        TRANSACTION_TIMEOUT("Optional[PT1M]"),
        QUARKUS_TRIGGER("Optional[1]"),
        WILDFLY_TIMER("Optional[1]"),
        DISTRIBUTABLE_TIMER("Optional[2]"),
        LIBERTY_TIMER("Optional.empty"),
        PERSISTENT_LIBERTY_TIMER("Optional.empty");

        private final String expected;

        Use(String expected) {
            this.expected = expected;
        }

        @Override
        public String call() throws ReflectiveOperationException {
            return switch (this) {
                case STARTUP -> {
                    PlatformCheck.run(List.of(Use.class.getClassLoader()));
                    yield "";
                }
                case HIBERNATE_REGISTRY ->
                    HibernateFactories.readRegistry(Use.class.getClassLoader()).toString();
                case ECLIPSELINK_FLUSH -> String.valueOf(canBlockFlushOnPayara());
                case REACTIVE_TRANSACTION -> String.valueOf(ReactiveTransactions.isOpen());
                case TRANSACTION_TIMEOUT -> TransactionTimeout.current().toString();
                case QUARKUS_TRIGGER -> nextTick("io.quarkus.scheduler.ScheduledExecution");
                case WILDFLY_TIMER -> nextTick("org.jboss.as.ejb3.timerservice.TimerImpl");
                case DISTRIBUTABLE_TIMER -> nextTick("org.jboss.as.ejb3.timerservice.distributable.OOBTimer");
                case LIBERTY_TIMER -> nextTick("com.ibm.ejs.container.TimerNpImpl");
                case PERSISTENT_LIBERTY_TIMER -> nextTick("com.ibm.ejs.container.PersistentTimer");
            };
        }

        private static boolean canBlockFlushOnPayara() throws ReflectiveOperationException {
            Object transaction = Class.forName("com.sun.enterprise.transaction.JavaEETransactionImpl")
                    .getConstructor()
                    .newInstance();
            try (EclipseLinkFlush flush = EclipseLinkFlush.block(transaction, List.of("an object of a new entity"))) {
                return flush.isQueryHarmless();
            }
        }

        private static String nextTick(String timer) throws ReflectiveOperationException {
            Map<String, Object> getters = Map.of(
                    "getTimer", Class.forName(timer).getConstructor().newInstance(),
                    "getMethod", Use.class.getMethod("call"));
            InvocationContext invocation = (InvocationContext) Proxy.newProxyInstance(
                    Use.class.getClassLoader(),
                    new Class<?>[] {InvocationContext.class},
                    (self, method, arguments) -> getters.get(method.getName()));
            return Schedulers.of(invocation, new BareServer(Optional.empty()))
                    .untilNext()
                    .map(Duration::toHours)
                    .toString();
        }
    }

    @BeforeAll
    static void compile() throws IOException {
        ChangedProduct.compile(standIns, PRODUCTS);
        Path extension = standIns.resolve("META-INF/maven/io.quarkus/quarkus-reactive-transactions");
        Files.createFile(Files.createDirectories(extension).resolve("pom.properties"));
    }

    @ParameterizedTest
    @EnumSource
    void intactProduct_isRead_withoutAWarning(Use use) throws Exception {
        assertThat(ChangedProduct.run(use, standIns, "")).isEqualTo(new Outcome(use.expected, List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "STARTUP, BlockingOperationControl",
        "STARTUP, HibernateProxy",
        "STARTUP, TransactionImple",
        "STARTUP, getSynchronizations",
        "STARTUP, RegisteredSynchronization",
        "HIBERNATE_REGISTRY, SessionFactoryRegistry",
        "HIBERNATE_REGISTRY, sessionFactoryMap",
        "STARTUP, TenantId",
        "STARTUP, CurrentTenantIdentifierResolver",
        "STARTUP, MultiTenantConnectionProvider",
        "STARTUP, TenantResolver",
        "STARTUP, currentTransaction",
        "STARTUP, TransactionalInterceptorBase",
        "STARTUP, TRANSACTIONAL_METHOD_KEY",
        "STARTUP, executeBlocking",
        "REACTIVE_TRANSACTION, contextLocals",
        "REACTIVE_TRANSACTION, getLocal",
        "TRANSACTION_TIMEOUT, ContextTransactionManager",
        "TRANSACTION_TIMEOUT, getTransactionTimeout",
        "QUARKUS_TRIGGER, getTrigger",
        "QUARKUS_TRIGGER, getNextFireTime",
        "WILDFLY_TIMER, intervalDuration",
        "LIBERTY_TIMER, ivInterval",
        "PERSISTENT_LIBERTY_TIMER, cachedTaskHandler",
        "PERSISTENT_LIBERTY_TIMER, interval"
    })
    void missingName_isWarnedOfOnce(Use use, String name) throws Exception {
        ChangedProduct.run(use, standIns, name).assertOneWarningNames(name);
    }

    @ParameterizedTest
    @CsvSource({
        "interposedSyncs, JavaEETransactionImpl",
        "getUnitOfWorkChangeSet, RepeatableWriteUnitOfWork",
        "isWithinFlush, RepeatableWriteUnitOfWork",
        "getTransactionMutex, RepeatableWriteUnitOfWork"
    })
    void missingMember_leavesTheFlushUnblocked_andIsWarnedOfOnce(String member, String owner) throws Exception {
        Outcome outcome = ChangedProduct.run(Use.ECLIPSELINK_FLUSH, standIns, member);

        assertThat(outcome.result()).isEqualTo("false");
        outcome.assertOneWarningNames(owner);
    }

    @Test
    void absentProducts_causeNoWarning(@TempDir Path none) throws Exception {
        assertThat(ChangedProduct.run(Use.STARTUP, none, "executeBlocking").warnings())
                .isEmpty();
    }

    @Test
    void nativeImage_isRejected() {
        Map<String, String> settings = Map.of("idempotent.store", "memory");
        String property = "org.graalvm.nativeimage.imagecode";
        System.setProperty(property, "runtime");
        try (LogBook log = LogBook.open()) {
            Application.start(Map.of()).close();
            assertThat(log.warnings())
                    .as("the warnings without a use of the library")
                    .isEmpty();

            assertThatThrownBy(() -> Application.start(settings)).hasMessageContaining("IDEMPOTENT-452 ");
        } finally {
            System.clearProperty(property);
        }
    }
}
