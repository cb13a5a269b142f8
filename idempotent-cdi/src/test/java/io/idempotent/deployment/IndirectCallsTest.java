// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** An event and a decorator's delegate can bring a call to a guarded method past its interceptors. */
class IndirectCallsTest {
    private static final String PLACE = "IDEMPOTENT-151 " + IndirectCallsTest.class.getName() + "$";

    public interface Happened {}

    public record Paid(String order) implements Happened {}

    public record Shipped(String order) implements Happened {}

    @ApplicationScoped
    static class Runs {
        private final AtomicInteger count = new AtomicInteger();

        int next() {
            return count.incrementAndGet();
        }
    }

    @ApplicationScoped
    static class OwnEvent {
        @Inject
        Event<Paid> events;

        public void receive(Paid paid) {
            events.fire(paid);
        }

        @Idempotent(name = "own", key = "#{paid.order}")
        public void book(@Observes Paid paid) {}
    }

    @ApplicationScoped
    static class OwnEventOfAFamily {
        @Inject
        Event<Happened> events;

        public void receive(String order) {
            events.fire(new Paid(order));
        }

        @Idempotent(name = "family", key = "#{paid.order}")
        public void book(@Observes Paid paid) {}
    }

    @Test
    void observerOfWhatItsOwnBeanFires_isRefused() {
        for (Class<?> bean : List.of(OwnEvent.class, OwnEventOfAFamily.class)) {
            assertThat(Refusal.of(Refusal.MEMORY, bean))
                    .containsExactly(
                            PLACE + bean.getSimpleName() + "#book(Paid): observes what the same object fires by"
                                    + " 'events', where nothing guards it; move the observer to another bean");
        }
    }

    @ApplicationScoped
    static class OtherEvents {
        @Inject
        Event<Happened> events;

        @Inject
        Event<Paid> unnamed;

        public void ship(String order) {
            events.fire(new Shipped(order));
        }

        public void receive(Paid paid) {
            unnamed.fire(paid);
        }

        @Idempotent(name = "named", key = "#{paid.order}")
        public void book(@Observes @Named("cash") Paid paid) {}
    }

    /** Each event gets an instance of its own. */
    @Dependent
    static class OfEachEvent {
        @Inject
        Event<Paid> events;

        @Inject
        Runs runs;

        public void receive(Paid paid) {
            events.fire(paid);
        }

        @Idempotent(name = "dependent", key = "#{paid.order}")
        public void book(@Observes Paid paid) {
            runs.next();
        }
    }

    @Test
    void observersOfOtherEvents_andOfOtherObjects_deploy() {
        try (Application application =
                Application.start(Refusal.MEMORY, OtherEvents.class, OfEachEvent.class, Runs.class)) {
            OfEachEvent bean = application.bean(OfEachEvent.class);
            bean.receive(new Paid("1"));
            bean.receive(new Paid("1"));
            assertThat(application.bean(Runs.class).next()).isEqualTo(2);
        }
    }

    public interface Till<T> {
        int book(T order);

        void bookAll(List<T> orders);
    }

    @ApplicationScoped
    static class GuardedTill implements Till<String> {
        @Inject
        Runs runs;

        @Override
        @Idempotent(name = "till", key = "#{order}")
        public int book(String order) {
            return runs.next();
        }

        @Override
        public void bookAll(List<String> orders) {}
    }

    @Decorator
    @Priority(2000)
    abstract static class OneByOne implements Till<String> {
        @Inject
        @Delegate
        Till<String> next;

        @Override
        public void bookAll(List<String> orders) {
            orders.forEach(order -> next.book(order));
        }
    }

    @Decorator
    @Priority(2000)
    abstract static class Trimming implements Till<String> {
        @Inject
        @Delegate
        Till<String> next;

        @Override
        public int book(String order) {
            return trimmed(order);
        }

        private int trimmed(String order) {
            return next.book(order.strip());
        }
    }

    @Test
    void decoratorThatCallsAGuardedMethodFromAnotherOne_isRefused() {
        assertThat(Refusal.of(Refusal.MEMORY, GuardedTill.class, Runs.class, OneByOne.class))
                .containsExactly(PLACE + "GuardedTill#book(String): is called by its decorator OneByOne#bookAll, where"
                        + " nothing guards it; move that call to another bean, or let the caller use Idempotency");
    }

    @Test
    void decoratorOfTheGuardedMethodItself_runsWithinItsGuard() {
        try (Application application =
                Application.start(Refusal.MEMORY, GuardedTill.class, Runs.class, Trimming.class)) {
            GuardedTill till = application.bean(GuardedTill.class);
            assertThat(List.of(till.book("1"), till.book("1"))).containsExactly(1, 1);
        }
    }
}
