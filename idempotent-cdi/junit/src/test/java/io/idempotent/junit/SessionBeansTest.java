// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

import jakarta.annotation.Resource;
import jakarta.ejb.AccessTimeout;
import jakarta.ejb.AsyncResult;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.ConcurrentAccessTimeoutException;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.IllegalLoopbackException;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Remote;
import jakarta.ejb.Schedule;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.TransactionSynchronizationRegistry;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Covers references, instances and stand-ins. {@code SessionBeanVerdictsIT} compares transactions with real servers. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@IdempotentTest(settings = "idempotent-junit.ejbs=true")
class SessionBeansTest {
    @EJB
    Worker worker;

    @EJB
    Mailer mailer;

    @EJB
    Sorter remote;

    @Inject
    @Named("produced")
    Sorter produced;

    @Inject
    TransactionSynchronizationRegistry registry;

    @Test
    void statelessInstance_servesOneCallAtATime_untilASystemException() throws Exception {
        UUID first = worker.identify();

        assertThat(worker.call(worker::identify)).isNotEqualTo(first);
        assertThat(worker.identify()).isEqualTo(first);
        assertThatThrownBy(() -> worker.call(() -> List.of().iterator().next())).isInstanceOf(EJBException.class);
        assertThat(worker.identify()).isNotEqualTo(first);
    }

    @Test
    void singleton_isLocked(Cache cache) throws Exception {
        assertThat(cache.read(
                        () -> worker.start(() -> cache.read(() -> "shared")).get()))
                .isEqualTo("shared");
        assertThatThrownBy(() -> cache.read(() -> worker.start(cache::write).get()))
                .hasRootCauseInstanceOf(ConcurrentAccessTimeoutException.class);
        assertThatThrownBy(() -> cache.read(cache::write)).isInstanceOf(IllegalLoopbackException.class);
    }

    @Test
    void remoteView_passesByValue() {
        List<String> names = new ArrayList<>(List.of("b", "a"));

        assertThat(remote.sort(names)).containsExactly("a", "b");
        assertThat(produced.sort(names)).containsExactly("a", "b");
        assertThat(names).containsExactly("b", "a");
    }

    @Test
    void standIn_replacesTheBean_andHasItsTransactionAttribute(FakeMailer fake) throws Exception {
        Object ofCaller = worker.call(() -> {
            mailer.send();
            return registry.getTransactionKey();
        });

        assertThat(fake.transactions()).hasSize(1).doesNotContainNull().doesNotContain(ofCaller);
    }

    @Test
    void contextOfTheTest_reportsRoles_butCannotSwallowARollback() throws Exception {
        SessionContext context = worker.context();

        assertThat(worker.call(() -> context.isCallerInRole("clerk"))).isTrue();
        assertThat(worker.call(() -> {
                    context.setRollbackOnly();
                    return registry.getRollbackOnly();
                }))
                .isTrue();
    }

    @Test
    void statefulBean_needNotBeSerializable(Page page) {
        assertThat(List.of(page.add(), page.add())).containsExactly(1, 2);
    }

    @Test
    void messageDrivenBean_isLeftOut(Instance<Listener> listener) {
        assertThat(listener.isResolvable()).isFalse();
    }

    @Stateless
    public static class Worker {
        private final UUID id = createId();

        @Resource
        SessionContext context;

        protected final UUID createId() {
            return UUID.randomUUID();
        }

        public UUID identify() {
            return id;
        }

        public SessionContext context() {
            return context;
        }

        public <T> T call(Callable<T> work) throws Exception {
            return work.call();
        }

        @Asynchronous
        public <T> Future<T> start(Callable<T> work) throws Exception {
            return new AsyncResult<>(work.call());
        }
    }

    /** A reference to its superclass is not ambiguous. */
    @Stateless
    public static class NightWorker extends Worker {}

    @Singleton
    @AccessTimeout(0)
    public static class Cache {
        @Lock(LockType.READ)
        public String read(Callable<String> work) throws Exception {
            return work.call();
        }

        @Schedule
        public String write() {
            return "written";
        }
    }

    @Remote
    public interface Sorter {
        List<String> sort(List<String> names);
    }

    @Stateless
    public static class SorterBean implements Sorter {
        @Override
        public List<String> sort(List<String> names) {
            names.sort(null);
            return names;
        }
    }

    @Singleton
    @Startup
    public static class Mailer {
        @Resource(lookup = "mail/server")
        URL server;

        @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
        public void send() {}
    }

    @Alternative
    public static class FakeMailer extends Mailer {
        private final List<Object> transactions = new ArrayList<>();

        @Resource
        TransactionSynchronizationRegistry registry;

        @Override
        public void send() {
            transactions.add(registry.getTransactionKey());
        }

        public List<Object> transactions() {
            return transactions;
        }
    }

    @Dependent
    static class Producers {
        @Produces
        @Named("produced")
        @EJB
        Sorter sorter;

        @Produces
        SessionContext context = (SessionContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SessionContext.class},
                (self, method, arguments) -> method.getName().equals("isCallerInRole"));
    }

    @Stateful
    public static class Basket {
        private int items;

        public int add() {
            return ++items;
        }
    }

    @Stateful
    @SessionScoped
    public static class Wishes {}

    @SessionScoped
    @SuppressWarnings("serial")
    static class Page implements Serializable {
        @Inject
        Basket basket;

        int add() {
            return basket.add();
        }
    }

    @MessageDriven
    public static class Listener {}
}
