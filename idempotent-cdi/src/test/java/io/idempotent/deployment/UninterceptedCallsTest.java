// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.InterceptionFactory;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Calls that would bypass the interceptors fail deployment; intercepted ones deploy. */
@Tag("smoke")
class UninterceptedCallsTest {
    private static final String PLACE = UninterceptedCallsTest.class.getName() + "$";

    private static String madeWithNew(String maker, String made) {
        return "IDEMPOTENT-150 " + PLACE + maker + ": makes a " + PLACE + made
                + " with 'new', so its @Idempotent methods are not intercepted; inject it as a bean, or let a producer"
                + " create it with InterceptionFactory";
    }

    private static String ownCall(String method, String caller) {
        return Refusal.message(
                151,
                PLACE + method,
                "is called by " + caller + " of the same object, and self-invocation is not intercepted; move one of"
                        + " the two to another bean, or let the caller use Idempotency. Keep the operation's name if"
                        + " you move the method. Self-injection works, too, except in a jakarta.inject.Singleton");
    }

    private static List<String> of(Class<?>... beans) {
        return Refusal.of(Refusal.MEMORY, beans);
    }

    interface Paying {
        int pay(String order);
    }

    /** No bean by itself. */
    public static class Payments implements Paying {
        private final AtomicInteger runs = new AtomicInteger();

        @Override
        @Idempotent(name = "produced", key = "#{order}")
        public int pay(String order) {
            return runs.incrementAndGet();
        }
    }

    @Dependent
    static class Producer {
        @Produces
        @ApplicationScoped
        Payments payments() {
            return new Payments();
        }
    }

    /** Its type does not tell what it makes. */
    @Dependent
    static class ProducerOfAnInterface {
        @Produces
        @ApplicationScoped
        Paying payments() {
            return new Payments();
        }
    }

    @Dependent
    static class ProducerByReference {
        @Produces
        @ApplicationScoped
        Paying payments() {
            Supplier<Paying> maker = Payments::new;
            return maker.get();
        }
    }

    @Dependent
    static class ProducerOfAField {
        @Produces
        @SuppressWarnings("UnusedVariable") // the call is looked for, not made
        private final Payments payments = new Payments();
    }

    @Dependent
    static class InterceptingProducer {
        @Produces
        @ApplicationScoped
        Payments payments(InterceptionFactory<Payments> factory) {
            return factory.createInterceptedInstance(new Payments());
        }
    }

    @Test
    void producerThatMakesAnIdempotentObjectWithNew_isRejected_whateverItsTypeSays() {
        assertThat(of(Producer.class)).containsExactly(madeWithNew("Producer", "Payments"));
        assertThat(of(ProducerOfAnInterface.class)).containsExactly(madeWithNew("ProducerOfAnInterface", "Payments"));
        assertThat(of(ProducerByReference.class)).containsExactly(madeWithNew("ProducerByReference", "Payments"));
        assertThat(of(ProducerOfAField.class)).containsExactly(madeWithNew("ProducerOfAField", "Payments"));
    }

    @Test
    void producerWithAnInterceptionFactory_isIntercepted() {
        try (Application application = Application.start(Refusal.MEMORY, InterceptingProducer.class)) {
            Payments payments = application.bean(Payments.class);
            assertThat(List.of(payments.pay("1"), payments.pay("1"), payments.pay("2")))
                    .containsExactly(1, 1, 2);
        }
    }

    @ApplicationScoped
    static class Desk {
        @Idempotent(name = "desk", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    @ApplicationScoped
    static class Checkout {
        public int order(String order) {
            return new Desk().pay(order);
        }
    }

    @Test
    void idempotentBeanThatAnotherMakesWithNew_isRejected() {
        assertThat(of(Desk.class, Checkout.class)).containsExactly(madeWithNew("Checkout", "Desk"));
    }

    /** No bean knows that it makes something. */
    static final class Factory {
        static final Payments SHARED = new Payments();

        private Factory() {}

        static Payments payments() {
            return new Payments();
        }
    }

    @ApplicationScoped
    static class UsesAFactory {
        public int pay(String order) {
            return Factory.payments().pay(order);
        }
    }

    @ApplicationScoped
    static class UsesASharedObject {
        public int pay(String order) {
            return Factory.SHARED.pay(order);
        }
    }

    @ApplicationScoped
    static class MakesItsHelper {
        private final Payments payments = new Payments();

        public int pay(String order) {
            return payments.pay(order);
        }
    }

    @Test
    void idempotentObjectThatIsNoBean_isRejected_whereverItIsMade() {
        assertThat(of(UsesAFactory.class)).containsExactly(madeWithNew("Factory", "Payments"));
        assertThat(of(UsesASharedObject.class)).containsExactly(madeWithNew("Factory", "Payments"));
        assertThat(of(MakesItsHelper.class)).containsExactly(madeWithNew("MakesItsHelper", "Payments"));
    }

    /** A constructor calls that of the superclass. */
    @ApplicationScoped
    @Typed(Heir.class)
    static class Heir extends Desk {
        @Override
        @Idempotent(name = "heir", key = "#{order}")
        public int pay(String order) {
            return super.pay(order) + 1;
        }
    }

    abstract static class Unguarded {
        int pay(String order) {
            return 1;
        }
    }

    /** What it calls is not the method that is idempotent. */
    @ApplicationScoped
    static class PastItsOverride extends Unguarded {
        @Override
        @Idempotent(name = "override", key = "#{order}")
        int pay(String order) {
            return super.pay(order) + 1;
        }

        int preview(String order) {
            return super.pay(order);
        }
    }

    /** Here it is: the method that is overridden is idempotent, too. */
    @ApplicationScoped
    @Typed(Bypassing.class)
    static class Bypassing extends Desk {
        @Override
        @Idempotent(name = "past", key = "#{order}")
        public int pay(String order) {
            return 2;
        }

        int payTwice(String order) {
            return super.pay(order) + 1;
        }
    }

    interface Batch {
        int pay(String order);

        default int payBoth(String first, String second) {
            return pay(first) + pay(second);
        }
    }

    @ApplicationScoped
    static class Direct {
        public int payAll(List<String> orders) {
            int sum = 0;
            for (String order : orders) {
                sum += pay(order);
            }
            return sum;
        }

        @Idempotent(name = "direct", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    @ApplicationScoped
    static class InALambda {
        public int payAll(List<String> orders) {
            return orders.stream().mapToInt(order -> pay(order)).sum();
        }

        @Idempotent(name = "lambda", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    @ApplicationScoped
    static class ByReference {
        public int payAll(List<String> orders) {
            return orders.stream().mapToInt(this::pay).sum();
        }

        @Idempotent(name = "reference", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    @ApplicationScoped
    static class ByADefaultMethod implements Batch {
        @Override
        @Idempotent(name = "default", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    abstract static class Template {
        public int payTwice(String order) {
            return pay(order) + pay(order);
        }

        abstract int pay(String order);
    }

    @ApplicationScoped
    static class ByATemplate extends Template {
        @Override
        @Idempotent(name = "template", key = "#{order}")
        int pay(String order) {
            return 1;
        }
    }

    @ApplicationScoped
    static class ByAnAnonymousClass {
        public int payLater(String order) throws Exception {
            Callable<Integer> job = new Callable<>() {
                @Override
                public Integer call() {
                    return pay(order);
                }
            };
            return job.call();
        }

        @Idempotent(name = "anonymous", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    @ApplicationScoped
    @Typed(OfItsSuperclass.class)
    static class OfItsSuperclass extends Payments {
        public int payTwice(String order) {
            return super.pay(order) + 1;
        }
    }

    @Test
    void idempotentMethodThatItsOwnBeanCalls_isRejected() {
        assertThat(of(ByAnAnonymousClass.class))
                .containsExactly(ownCall("ByAnAnonymousClass#pay(String)", "ByAnAnonymousClass$1#call"));
        assertThat(of(OfItsSuperclass.class)).containsExactly(ownCall("Payments#pay(String)", "payTwice"));
        assertThat(of(Bypassing.class)).containsExactly(ownCall("Bypassing#pay(String)", "payTwice"));
        assertThat(of(Direct.class)).containsExactly(ownCall("Direct#pay(String)", "payAll"));
        assertThat(of(InALambda.class)).containsExactly(ownCall("InALambda#pay(String)", "payAll"));
        assertThat(of(ByReference.class)).containsExactly(ownCall("ByReference#pay(String)", "payAll"));
        assertThat(of(ByADefaultMethod.class)).containsExactly(ownCall("ByADefaultMethod#pay(String)", "payBoth"));
        assertThat(of(ByATemplate.class)).containsExactly(ownCall("ByATemplate#pay(String)", "payTwice"));
    }

    @ApplicationScoped
    static class ThroughItsReference {
        private final AtomicInteger runs = new AtomicInteger();

        @Inject
        ThroughItsReference self;

        public int payTwice(String order) {
            return self.pay(order) + self.pay(order);
        }

        @Idempotent(name = "self", key = "#{order}")
        public int pay(String order) {
            return runs.incrementAndGet();
        }
    }

    /** Each method calls another one through the reference, and forgets it for the idempotent one. */
    @ApplicationScoped
    static class BesideItsReference {
        @Inject
        BesideItsReference self;

        public int plainly(String order) {
            return self.fee() + pay(order, 1);
        }

        public int withArguments(String[] orders, long cents, double rate) {
            return pay(
                    cents > 0 ? "order-" + orders[self.fee()] : new StringBuilder().toString(),
                    (long) (cents * rate) << 1);
        }

        public int asAnArgument(String order) {
            return self.pay(order, pay(order, 1));
        }

        public int byReference(String order) {
            ToIntBiFunction<String, Long> paying = this::pay;
            return paying.applyAsInt(order, (long) self.fee());
        }

        public Callable<Integer> later(String order) {
            return new Callable<>() {
                @Override
                public Integer call() {
                    return self.fee() + pay(order, 1);
                }
            };
        }

        /** Here {@code this} is no more than a step on the way. */
        public int rightly(String order) {
            return self.pay(order + this, fee()) + reference().pay(order, self.fee());
        }

        BesideItsReference reference() {
            return self;
        }

        public int fee() {
            return 0;
        }

        @Idempotent(
                name = "beside",
                key = "#{order}",
                payload = {})
        public int pay(String order, long cents) {
            return 1;
        }
    }

    @Test
    void callOnThis_isRejected_alsoBesideAReferenceToTheBean() {
        assertThat(of(BesideItsReference.class))
                .containsExactlyInAnyOrderElementsOf(Stream.of(
                                "plainly", "withArguments", "asAnArgument", "byReference", "BesideItsReference$1#call")
                        .map(caller -> ownCall("BesideItsReference#pay(String, long)", caller))
                        .toList());
    }

    @Singleton
    static class SingletonThatLooksItselfUp {
        @Inject
        Instance<SingletonThatLooksItselfUp> self;

        public int payTwice(String order) {
            return self.get().pay(order) + self.get().pay(order);
        }

        @Idempotent(name = "singleton", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    @Test
    void singletonThatLooksItselfUp_isRejected() {
        assertThat(of(SingletonThatLooksItselfUp.class))
                .containsExactly(ownCall("SingletonThatLooksItselfUp#pay(String)", "payTwice"));
    }

    @ApplicationScoped
    static class ThroughItsContainer {
        private final AtomicInteger runs = new AtomicInteger();

        public int payTwice(String order) {
            ThroughItsContainer self =
                    CDI.current().select(ThroughItsContainer.class).get();
            return self.pay(order) + payThrough(self, order);
        }

        private static int payThrough(ThroughItsContainer self, String order) {
            return List.of(order).stream().mapToInt(self::pay).sum();
        }

        @Idempotent(name = "container", key = "#{order}")
        public int pay(String order) {
            return runs.incrementAndGet();
        }
    }

    @ApplicationScoped
    static class Entrance {
        private final Desk desk;

        @Inject
        Entrance(Desk desk) {
            this.desk = desk;
        }

        /** For client proxies. */
        Entrance() {
            this(new Desk());
        }

        public int enter(String order) {
            return desk.pay(order);
        }
    }

    interface Creating<T> {
        int create(T order, int depth);
    }

    /** The compiler writes a method that calls it, and it calls itself as a part of one call. */
    @ApplicationScoped
    static class Recursive implements Creating<String> {
        private final AtomicInteger runs = new AtomicInteger();

        @Override
        @Idempotent(
                name = "recursive",
                key = "#{order}",
                payload = {})
        public int create(String order, int depth) {
            return depth == 0 ? runs.incrementAndGet() : create(order, depth - 1);
        }
    }

    @Test
    void callsThatAreIntercepted_orPartOfOne_deploy() {
        try (Application application = Application.start(
                Refusal.MEMORY,
                ThroughItsReference.class,
                ThroughItsContainer.class,
                Recursive.class,
                Desk.class,
                Heir.class,
                PastItsOverride.class,
                Entrance.class)) {
            assertThat(application.bean(ThroughItsContainer.class).payTwice("1"))
                    .isEqualTo(2);
            assertThat(application.bean(ThroughItsReference.class).payTwice("1"))
                    .isEqualTo(2);
            Creating<String> recursive = application.bean(Recursive.class);
            assertThat(List.of(recursive.create("1", 3), recursive.create("1", 3)))
                    .containsExactly(1, 1);
            assertThat(application.bean(Heir.class).pay("1")).isEqualTo(2);
            assertThat(application.bean(PastItsOverride.class).preview("1")).isEqualTo(1);
            assertThat(application.bean(Entrance.class).enter("1")).isEqualTo(1);
        }
    }
}
