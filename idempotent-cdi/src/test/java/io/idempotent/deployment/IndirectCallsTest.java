// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;

import io.idempotent.Idempotent;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

/** An event, a template and a decorator's delegate can bring a call to an idempotent method past its interceptors. */
@Tag("smoke")
class IndirectCallsTest {
    private static final String PLACE = "IDEMPOTENT-151 " + IndirectCallsTest.class.getName() + "$";

    public record Paid(String order) {}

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

        @Inject
        Runs runs;

        public void receive(Paid paid) {
            events.fire(paid);
        }

        @Idempotent(
                name = "own",
                key = "#{paid.order}",
                payload = {})
        public void book(@Observes Paid paid, EventMetadata event) {
            assertThat(paid.order().equals("2") || event.getType() == Paid.class)
                    .isTrue();
            if (runs.next() == 1) {
                throw new IllegalStateException("The first try fails");
            }
        }
    }

    @Test
    void observerOfWhatItsOwnBeanFires_isIntercepted() {
        try (Application application = Application.start(Refusal.MEMORY, OwnEvent.class, Runs.class)) {
            OwnEvent bean = application.bean(OwnEvent.class);
            assertThatIllegalStateException().isThrownBy(() -> bean.receive(new Paid("1")));
            bean.receive(new Paid("1"));
            bean.receive(new Paid("1"));

            // As a framework does that delivers events itself.
            application
                    .bean(BeanManager.class)
                    .resolveObserverMethods(new Paid("2"))
                    .forEach(observer -> observer.notify(new Paid("2")));

            assertThat(application.bean(Runs.class).next()).isEqualTo(4);
        }
    }

    abstract static class Template<T> {
        public void run(T order) {
            process(order);
        }

        public abstract void process(T order);
    }

    @ApplicationScoped
    static class OfAGenericTemplate extends Template<String> {
        @Override
        @Idempotent(name = "template", key = "#{order}")
        public void process(String order) {}
    }

    @ApplicationScoped
    static class Overloaded {
        public void book(List<String> orders) {
            orders.forEach(order -> book(order));
        }

        @Idempotent(name = "overloaded", key = "#{order}")
        public void book(String order) {}
    }

    @Test
    void genericTemplate_andLambdaInAnOverload_areOwnCalls() {
        assertThat(Refusal.of(Refusal.MEMORY, OfAGenericTemplate.class))
                .singleElement(STRING)
                .startsWith(PLACE + "OfAGenericTemplate#process(String): is called by run of the same object");
        assertThat(Refusal.of(Refusal.MEMORY, Overloaded.class))
                .singleElement(STRING)
                .startsWith(PLACE + "Overloaded#book(String): is called by book of the same object");
    }

    public interface Till<T> {
        int book(T order);

        void bookAll(List<T> orders);
    }

    @ApplicationScoped
    static class IdempotentTill implements Till<String> {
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
        private final Till<String> next;

        @Inject
        OneByOne(@Delegate Till<String> next) {
            this.next = next;
        }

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
    void decoratorThatCallsAnIdempotentMethodFromAnotherOne_isRejected() {
        assertThat(Refusal.of(Refusal.MEMORY, IdempotentTill.class, Runs.class, OneByOne.class))
                .containsExactly(PLACE + "IdempotentTill#book(String): is called by its decorator OneByOne#bookAll, and"
                        + " that call is not intercepted; move it to another bean, or let the caller use Idempotency."
                        + " Keep the operation's name if you move the method. See "
                        + Message.SELF_INVOCATION.page().orElseThrow());
    }

    @Decorator
    @Priority(2000)
    abstract static class OfOtherTexts implements Till<CharSequence> {
        @Inject
        @Delegate
        Till<CharSequence> next;

        @Override
        public void bookAll(List<CharSequence> orders) {
            orders.forEach(next::book);
        }
    }

    @Decorator
    @Priority(2001)
    abstract static class Passing<T extends CharSequence> implements Till<T> {
        @Inject
        @Delegate
        Till<T> next;

        @Override
        public int book(T order) {
            return next.book(order);
        }
    }

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Cash {}

    @Cash
    @ApplicationScoped
    static class CashTill extends IdempotentTill {}

    @Test
    void decoratorsOfOtherBeans_andGenericOnes_deploy() {
        assertThatNoException().isThrownBy(() -> {
            Application.start(Refusal.MEMORY, IdempotentTill.class, Runs.class, OfOtherTexts.class, Passing.class)
                    .close();
            Application.start(Refusal.MEMORY, CashTill.class, Runs.class, OneByOne.class)
                    .close();
        });
    }

    @Test
    void decoratorOfTheIdempotentMethodItself_runsInsideItsInterceptor() {
        try (Application application =
                Application.start(Refusal.MEMORY, IdempotentTill.class, Runs.class, Trimming.class)) {
            IdempotentTill till = application.bean(IdempotentTill.class);
            assertThat(List.of(till.book("1"), till.book("1"))).containsExactly(1, 1);
        }
    }
}
