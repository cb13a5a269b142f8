// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.security.Principal;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.Topic;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@IdempotentTest(include = BeansTest.Unannotated.class, exclude = BeansTest.Broker.class)
class BeansTest {
    @Inject
    Desk desk;

    @Inject
    UserTransaction transaction;

    @Test
    void beans_areThoseOfThisTest(Instance<Object> beans) {
        assertThat(beans.select(Unannotated.class).isResolvable()).isTrue();
        assertThat(beans.select(Broker.class).isResolvable()).isFalse();
        assertThat(beans.select(JdbcTest.Mail.class).isResolvable()).isFalse();
        assertThat(beans.select(Provider.class).get()).isInstanceOf(FakeProvider.class);
        assertThat(desk.currency).isEqualTo("EUR");
    }

    @Test
    void whatOnlyAServerHas_failsWhenItIsUsed(Instance<Archive> ejb) {
        assertThatThrownBy(desk.messages::createProducer).hasMessageContainingAll("Desk.messages", "@Produces");
        assertThatThrownBy(desk.topic::getTopicName).hasMessageContaining("Desk.topic");
        assertThatThrownBy(desk.archive::store).hasMessageContainingAll("Desk.archive", "idempotent-junit.ejbs=true");
        assertThat(ejb.isResolvable()).isFalse();
    }

    @Test
    void producerOfTheTest_replacesIt() throws Exception {
        assertThat(desk.queue.getQueueName()).isEqualTo("fake");
        assertThat(desk.user.getName()).isEqualTo("ann");
    }

    @Test
    void transactions_areInjected() throws Exception {
        transaction.begin();
        assertThat(desk.registry.getTransactionStatus()).isEqualTo(Status.STATUS_ACTIVE);
        transaction.rollback();
    }

    @Test
    void volatileOperation_needsNoRedis() throws Exception {
        Deliveries.assertOnce(() -> desk.ping("P-1"), desk.pings::get);
        TestRecords.forget("ping", "P-1");
        Deliveries.assertOnce(() -> desk.ping("P-1"), desk.pings::get);
    }

    @Dependent
    static class Desk {
        final AtomicInteger pings = new AtomicInteger();

        @Inject
        JMSContext messages;

        @Inject
        Principal user;

        @Resource(lookup = "jms/news")
        Topic topic;

        @Resource(lookup = "jms/orders")
        jakarta.jms.Queue queue;

        @Resource
        TransactionSynchronizationRegistry registry;

        @EJB
        Archive archive;

        @Inject
        @ConfigProperty(name = "shop.currency")
        String currency;

        @Idempotent(name = "ping", key = "#{id}", durability = Durability.VOLATILE)
        public void ping(String id) {
            pings.incrementAndGet();
        }
    }

    @Dependent
    static class Fakes {
        @Produces
        jakarta.jms.Queue queue = () -> "fake";

        @Produces
        Principal user = () -> "ann";
    }

    interface Archive {
        void store();
    }

    @Stateless
    static class ArchiveBean implements Archive {
        @Override
        public void store() {}
    }

    @ApplicationScoped
    static class Broker {
        void connect(@Observes Startup event) {
            throw new AssertionError("An excluded bean must not start");
        }
    }

    @ApplicationScoped
    static class Provider {}

    @Alternative
    static class FakeProvider extends Provider {}

    static class Unannotated {}
}
