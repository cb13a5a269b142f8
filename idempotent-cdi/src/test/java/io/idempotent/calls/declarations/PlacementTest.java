// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.declarations;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.UserTransaction;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyKey;
import io.idempotent.Idempotent;
import io.idempotent.calls.Ledger;
import io.idempotent.internal.cdi.OutsideInterceptor;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Wherever the annotation stands, the method is idempotent; where it cannot be read, the method does not run. */
@Tag("slow")
class PlacementTest {
    private static final Map<String, String> MEMORY = Map.of("idempotent.store", "memory");

    static Stream<Class<? extends Placements.Counting>> placements() {
        return Stream.of(
                Placements.OnMethod.class,
                Placements.OnClass.class,
                Placements.OnStereotype.class,
                Placements.OnStereotypeOfStereotype.class,
                Placements.OnSuperclass.class,
                Placements.InheritedMethod.class,
                Placements.OnOtherBindingOfMethod.class,
                Placements.OnOtherBindingOfClass.class,
                Placements.MethodBeforeClass.class);
    }

    @ParameterizedTest
    @MethodSource("placements")
    void annotationInAnyPlace_isIntercepted(Class<? extends Placements.Counting> type) {
        try (Application application = Application.start(MEMORY, type)) {
            Placements.Counting bean = application.bean(type);
            assertThat(bean.pay("a")).isEqualTo(1);
            assertThat(bean.pay("a")).isEqualTo(1);
            assertThat(bean.pay("b")).isEqualTo(2);
        }
    }

    @Test
    void lessVisibleMethods_areIntercepted() {
        try (Application application = Application.start(MEMORY, Placements.LessVisible.class)) {
            Placements.LessVisible bean = application.bean(Placements.LessVisible.class);
            assertThat(bean.packagePrivate("a")).isEqualTo(bean.packagePrivate("a"));
            assertThat(bean.isProtected("a")).isEqualTo(bean.isProtected("a"));
        }
    }

    abstract static class Booking {
        @Inject
        Ledger ledger;

        @Idempotent(key = "#{order}")
        public long book(String order) throws Exception {
            return ledger.add(order);
        }
    }

    @Transactional
    abstract static class JoiningBooking extends Booking {}

    @ApplicationScoped
    @Transactional(TxType.REQUIRES_NEW)
    static class BookingApart extends JoiningBooking {}

    @Stereotype
    @Transactional(TxType.REQUIRES_NEW)
    @Retention(RetentionPolicy.RUNTIME)
    @interface Apart {}

    @Apart
    @Stereotype
    @Retention(RetentionPolicy.RUNTIME)
    @interface Service {}

    @Service
    @ApplicationScoped
    static class BookingService extends Booking {}

    /** The transaction is the one that CDI begins: that of the bean's class, also through a stereotype of a stereotype. */
    @ParameterizedTest
    @ValueSource(classes = {BookingApart.class, BookingService.class})
    void transactionOfAnInheritedMethod_isThatOfItsBean(Class<? extends Booking> type) throws Exception {
        try (Application application =
                Application.start(Map.of("idempotent.datasource", "default"), type, Ledger.class)) {
            application.execute(Ledger.table(application.database()));
            UserTransaction outer = com.arjuna.ats.jta.UserTransaction.userTransaction();
            outer.begin();
            long booked = application.bean(type).book("a");
            outer.rollback();
            assertThat(application.bean(type).book("a")).isEqualTo(booked);
            assertThat(application.bean(Ledger.class).rows("a")).isOne();
        }
    }

    abstract static class Shared {
        private final AtomicInteger ran = new AtomicInteger();

        public int pay(@IdempotencyKey String order) {
            return ran.incrementAndGet();
        }
    }

    @ApplicationScoped
    @Idempotent
    static class Wages extends Shared {}

    @ApplicationScoped
    @Idempotent
    static class Taxes extends Shared {}

    /** Listens to what was called. */
    @ApplicationScoped
    static class Called {
        private final Set<String> operations = ConcurrentHashMap.newKeySet();

        void add(@Observes IdempotencyEvent event) {
            operations.add(event.operation());
        }

        Set<String> operations() {
            return Set.copyOf(operations);
        }
    }

    @Test
    void beansThatInheritOneMethod_areOperationsOfTheirOwn() {
        try (Application application = Application.start(MEMORY, Wages.class, Taxes.class, Called.class)) {
            assertThat(application.bean(Wages.class).pay("a")).isEqualTo(1);
            assertThat(application.bean(Wages.class).pay("a")).isEqualTo(1);
            assertThat(application.bean(Taxes.class).pay("a")).isEqualTo(1);
            assertThat(application.bean(Taxes.class).pay("b")).isEqualTo(2);
            assertThat(application.bean(Called.class).operations())
                    .containsExactlyInAnyOrder(Wages.class.getName() + "#pay", Taxes.class.getName() + "#pay");
        }
    }

    /** As some servers do. */
    @ApplicationScoped
    static class AttachedTwice {
        @Inject
        Ledger ledger;

        @Interceptors(OutsideInterceptor.class)
        @Transactional
        @Idempotent(name = "twice", key = "#{order}")
        public String book(String order) throws Exception {
            ledger.add(order);
            return order;
        }
    }

    @Test
    void interceptorThatIsAttachedTwice_doesNoHarm() throws Exception {
        try (Application application =
                Application.start(Map.of("idempotent.datasource", "default"), AttachedTwice.class, Ledger.class)) {
            application.execute(Ledger.table(application.database()));
            AttachedTwice bean = application.bean(AttachedTwice.class);
            UserTransaction outer = com.arjuna.ats.jta.UserTransaction.userTransaction();
            outer.begin();
            bean.book("a");
            outer.rollback();
            assertThat(application.bean(Ledger.class).rows("a")).isZero();

            assertThat(bean.book("a")).isEqualTo(bean.book("a"));
            assertThat(application.bean(Ledger.class).rows("a")).isOne();
        }
    }

    /** Binds a method as a program can that this library cannot read. */
    static final class Binding implements Extension {
        void bind(@Observes ProcessAnnotatedType<Placements.BoundByAnExtension> type) throws Exception {
            Idempotent annotation =
                    Placements.OnMethod.class.getMethod("pay", String.class).getAnnotation(Idempotent.class);
            type.configureAnnotatedType()
                    .filterMethods(method -> method.getJavaMember().getName().equals("pay"))
                    .forEach(method -> method.add(annotation));
        }
    }

    @Test
    void bindingThatCannotBeRead_isRejectedBeforeTheMethodRuns() {
        try (Application application = Application.start(
                MEMORY, weld -> weld.addExtension(new Binding()).addBeanClasses(Placements.BoundByAnExtension.class))) {
            Placements.BoundByAnExtension bean = application.bean(Placements.BoundByAnExtension.class);
            String place = Placements.BoundByAnExtension.class.getName() + "#pay(String)";
            assertThatExceptionOfType(IdempotencyException.class)
                    .isThrownBy(() -> bean.pay("a"))
                    .withMessageContaining(
                            "IDEMPOTENT-117 " + place + ": is bound to @Idempotent in a way that cannot be read");
            assertThat(bean.ran()).isZero();
        }
    }
}
