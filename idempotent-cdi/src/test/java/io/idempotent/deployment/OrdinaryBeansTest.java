// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Specializes;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

import io.idempotent.Idempotent;
import io.idempotent.calls.BaseOfAnotherPackage;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What ordinary applications do with beans: each way is intercepted, or rejected with its place and a remedy. */
@Tag("slow")
class OrdinaryBeansTest {
    private static final String PLACE = OrdinaryBeansTest.class.getName() + "$";

    interface Paying {
        int pay(String order);
    }

    private static void paidOnce(Paying desk) {
        assertThat(List.of(desk.pay("1"), desk.pay("1"), desk.pay("2"))).containsExactly(1, 1, 2);
    }

    @ApplicationScoped
    static class Desk implements Paying {
        final AtomicInteger runs = new AtomicInteger();

        @Override
        @Idempotent(name = "pay", key = "#{order}")
        public int pay(String order) {
            return runs.incrementAndGet();
        }
    }

    @Specializes
    @ApplicationScoped
    static class SpecialDesk extends Desk {
        @Override
        @Idempotent(name = "pay", key = "#{order}")
        public int pay(String order) {
            return runs.incrementAndGet();
        }
    }

    @Alternative
    @Priority(1)
    @ApplicationScoped
    static class AlternativeDesk implements Paying {
        private final AtomicInteger runs = new AtomicInteger();

        @Override
        @Idempotent(name = "alternative", key = "#{order}")
        public int pay(String order) {
            return runs.incrementAndGet();
        }
    }

    @Test
    void beanThatSpecialisesAnIdempotentOne_orIsItsAlternative_isIntercepted() {
        try (Application application = Application.start(Refusal.MEMORY, Desk.class, SpecialDesk.class)) {
            paidOnce(application.bean(Paying.class));
        }
        try (Application application = Application.start(Refusal.MEMORY, Desk.class, AlternativeDesk.class)) {
            paidOnce(application.bean(Paying.class));
        }
    }

    @Decorator
    @Priority(1)
    abstract static class Twofold implements Paying {
        @Inject
        @Delegate
        @Any
        Paying desk;

        @Override
        public int pay(String order) {
            return desk.pay(order) * 1;
        }
    }

    @Decorator
    @Priority(1)
    abstract static class IdempotentDecorator implements Paying {
        @Inject
        @Delegate
        @Any
        Paying desk;

        @Override
        @Idempotent(name = "decorator", key = "#{order}")
        public int pay(String order) {
            return desk.pay(order);
        }
    }

    @Test
    void decoratedBean_isIntercepted_butADecoratorCannotBe() {
        try (Application application = Application.start(Refusal.MEMORY, Desk.class, Twofold.class)) {
            paidOnce(application.bean(Paying.class));
        }
        assertThat(Refusal.of(Refusal.MEMORY, Desk.class, IdempotentDecorator.class))
                .containsExactly(
                        "IDEMPOTENT-155 " + PLACE + "IdempotentDecorator#pay(String): no interceptor runs around a"
                                + " decorator; annotate the method of the bean that it decorates");
    }

    /** Its server makes it: CDI, which finds no constructor that it could call, makes no bean of it. */
    @MessageDriven
    static class Consumer implements MessageListener {
        final String server;

        Consumer(String server) {
            this.server = server;
        }

        @Override
        @Idempotent(name = "consume", key = "#message.JMSMessageID")
        public void onMessage(Message message) {}
    }

    /** The same as a session bean. */
    @Stateless
    static class Session {
        @Idempotent(name = "consume", key = "#message.JMSMessageID")
        public void onMessage(Message message) {}
    }

    @Test
    void messageDrivenBean_isCheckedLikeASessionBean() {
        String problem = "#onMessage(Message): key \"#message.JMSMessageID\" takes \"#message.JMSMessageID\" for plain"
                + " text, the same for every call: name the message property in which the sender puts the event's id,"
                + " as in #{message['eventId']}, or use #{message.JMSMessageID} to deduplicate only redeliveries, or"
                + " #{'#message.JMSMessageID'} where that text is meant";
        assertThat(Refusal.of(Refusal.MEMORY, Consumer.class))
                .containsExactly("IDEMPOTENT-161 " + PLACE + "Consumer" + problem);
        assertThat(Refusal.of(Refusal.MEMORY, Session.class))
                .containsExactly("IDEMPOTENT-161 " + PLACE + "Session" + problem);
    }

    interface Numbering {
        default String number(String order) {
            return UUID.randomUUID().toString();
        }
    }

    /** The annotation means the methods that others call, also those of the application's interfaces. */
    @ApplicationScoped
    @Idempotent(key = "#{order}")
    static class OnItsClass implements Paying, Numbering, UnaryOperator<String> {
        private final AtomicInteger runs = new AtomicInteger();

        @PostConstruct
        void open() {
            runs.set(0);
        }

        @Override
        public int pay(String order) {
            return next(1);
        }

        protected int next(int step) {
            return runs.addAndGet(step);
        }

        @Override
        public String apply(String order) {
            return order + runs.incrementAndGet();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof OnItsClass;
        }

        @Override
        public int hashCode() {
            return 1;
        }

        @Override
        public String toString() {
            return "desk";
        }
    }

    @ApplicationScoped
    static class AtItsStart {
        @PostConstruct
        @Idempotent(name = "start", key = "start")
        void open() {}
    }

    @Test
    void callbackOfTheContainer_isNoneOfThem_andCannotBeIntercepted() {
        try (Application application = Application.start(Refusal.MEMORY, OnItsClass.class)) {
            OnItsClass desk = application.bean(OnItsClass.class);
            paidOnce(desk);
            assertThat(desk).hasToString("desk");
            assertThat(desk.number("1")).isEqualTo(desk.number("1"));
            assertThat(desk.andThen(String::length).apply("1")).isEqualTo(2);
        }
        assertThat(Refusal.of(Refusal.MEMORY, AtItsStart.class))
                .containsExactly(
                        "IDEMPOTENT-154 " + PLACE + "AtItsStart#open(): the container calls the method itself, and runs"
                                + " no interceptor around it; call an @Idempotent method of another bean from it");
    }

    record Ordered(String number) {}

    @ApplicationScoped
    static class Observer {
        private final AtomicInteger runs = new AtomicInteger();

        @Idempotent(name = "observer", key = "#{order.number}")
        void ship(@Observes Ordered order) {
            runs.incrementAndGet();
        }

        int shipped() {
            return runs.get();
        }
    }

    @ApplicationScoped
    static class Shop {
        @Inject
        Event<Ordered> orders;

        @Inject
        Observer observer;

        int ordered(String order) {
            orders.fire(new Ordered(order));
            return observer.shipped();
        }
    }

    @Test
    void observerOfAnEvent_isIntercepted() {
        try (Application application = Application.start(Refusal.MEMORY, Observer.class, Shop.class)) {
            Shop shop = application.bean(Shop.class);
            assertThat(List.of(shop.ordered("1"), shop.ordered("1"), shop.ordered("2")))
                    .containsExactly(1, 1, 2);
        }
    }

    @ApplicationScoped
    static class HeirFromAnotherPackage extends BaseOfAnotherPackage {}

    @Test
    void packagePrivateMethodOfAnotherPackage_cannotBeIntercepted() {
        assertThat(Refusal.of(Refusal.MEMORY, HeirFromAnotherPackage.class))
                .containsExactly(
                        "IDEMPOTENT-156 " + BaseOfAnotherPackage.class.getName() + "#pay(String): a package-private"
                                + " method is not intercepted for a bean of another package, " + PLACE
                                + "HeirFromAnotherPackage; make it protected or public");
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Closing {}

    @Closing
    @Interceptor
    static class ClosingInterceptor {
        @AroundInvoke
        Object answer(InvocationContext invocation) {
            return 0;
        }
    }

    @Closing
    @ApplicationScoped
    static class ClosedDesk implements Paying {
        @Override
        @Idempotent(name = "closed", key = "#{order}")
        public int pay(String order) {
            return 1;
        }
    }

    @Test
    void interceptorThatOnlyBeansXmlEnables_couldReturnInPlaceOfTheMethod() {
        List<String> warnings = Refusal.warnings(() -> {
            Application application = Application.start(
                    Refusal.MEMORY,
                    weld -> weld.addBeanClasses(ClosedDesk.class, ClosingInterceptor.class)
                            .addInterceptor(ClosingInterceptor.class));
            // The call must not repeat the warning for the subclass that Weld has generated.
            application.bean(ClosedDesk.class).pay("SO-7");
            return application;
        });

        assertThat(warnings)
                .containsExactly("IDEMPOTENT-157 " + PLACE + "ClosedDesk#pay(String): the interceptor " + PLACE
                        + "ClosingInterceptor has no priority, so a result that it returns in the method's"
                        + " place would count as the method's success; annotate it with"
                        + " @Priority(Interceptor.Priority.APPLICATION). If you cannot edit it, annotate a subclass. If"
                        + " it always calls the method, suppress this warning");
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Secured {}

    @Secured
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    static class LateCheck {
        @AroundInvoke
        Object check(InvocationContext invocation) throws Exception {
            ((SecuredDesk) invocation.getTarget()).checks.incrementAndGet();
            return invocation.proceed();
        }
    }

    /** As early as those of Quarkus for {@code @RolesAllowed} and {@code @Authenticated}. */
    @Secured
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 150)
    static class Check extends LateCheck {}

    @ApplicationScoped
    static class SecuredDesk implements Paying {
        private final AtomicInteger runs = new AtomicInteger();
        private final AtomicInteger checks = new AtomicInteger();

        int checks() {
            return checks.get();
        }

        @Override
        @Secured
        @Idempotent(name = "secured", key = "#{order}")
        public int pay(String order) {
            return runs.incrementAndGet();
        }

        /** Tells nobody anything. */
        @Secured
        @Idempotent(name = "cancel", key = "#{order}")
        public void cancel(String order) {}
    }

    /** Another caller gets no result of this method. Under {@code shared}, remedies.txt expects an error. */
    @Test
    void checkOfRights_thatDuplicatesWouldNotPass_isNoFinding() {
        assertThat(Refusal.warnings(Refusal.MEMORY, SecuredDesk.class, LateCheck.class))
                .isEmpty();
    }

    @Test
    void checkOfRights_isPassedByDuplicates() {
        try (Application application = Application.start(Refusal.MEMORY, SecuredDesk.class, Check.class)) {
            paidOnce(application.bean(Paying.class));
            assertThat(application.bean(SecuredDesk.class).checks()).isEqualTo(3);
        }
    }

    /** JSON-B reads public classes only. */
    public record Receipt(String order, int run) {}

    public record Page<T>(List<T> items) {}

    abstract static class Handler<C, R> {
        @Idempotent(name = "handle", key = "#{command.number}")
        public R handle(C command) {
            return made(command);
        }

        @Idempotent(name = "page", key = "#{command.number}")
        public Page<R> page(C command) {
            return new Page<>(List.of(made(command)));
        }

        abstract R made(C command);
    }

    @ApplicationScoped
    static class OrderHandler extends Handler<Ordered, Receipt> {
        private final AtomicInteger runs = new AtomicInteger();

        @Override
        Receipt made(Ordered order) {
            return new Receipt(order.number(), runs.incrementAndGet());
        }
    }

    @Test
    void methodOfAGenericSuperclass_givesResultsOfTheTypeThatItsBeanNames() {
        try (Application application = Application.start(Refusal.MEMORY, OrderHandler.class)) {
            OrderHandler handler = application.bean(OrderHandler.class);
            Ordered order = new Ordered("1");
            assertThat(List.of(handler.handle(order), handler.handle(order)))
                    .containsExactly(new Receipt("1", 1), new Receipt("1", 1));
            assertThat(List.of(handler.page(order), handler.page(order)))
                    .containsOnly(new Page<>(List.of(new Receipt("1", 2))));
        }
    }

    abstract static class Converter<C> {
        abstract Number convert(C command);
    }

    /** Says more of what it returns than its superclass, and has a method that only looks like the same. */
    @ApplicationScoped
    static class OrderConverter extends Converter<Ordered> {
        private final AtomicInteger runs = new AtomicInteger();

        @Idempotent(name = "text", key = "#{text}")
        public Integer convert(String text) {
            return -runs.incrementAndGet();
        }

        @Override
        @Idempotent(name = "convert", key = "#{order.number}")
        public Integer convert(Ordered order) {
            return runs.incrementAndGet();
        }
    }

    @Test
    void methodThatIsCalledByItsGenericSuperclass_isOneOperation() {
        try (Application application = Application.start(Refusal.MEMORY, OrderConverter.class)) {
            OrderConverter converter = application.bean(OrderConverter.class);
            Converter<Ordered> general = converter;
            assertThat(general.convert(new Ordered("1"))).isEqualTo(1);
            assertThat(List.of(general.convert(new Ordered("1")), converter.convert(new Ordered("1"))))
                    .containsExactly(1, 1);
            assertThat(converter.convert("1")).isEqualTo(-2);
        }
    }
}
