// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.UUID;
import java.util.function.UnaryOperator;

import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Which interceptors run for a duplicate, and whose results are stored, as docs/reference/annotation.md describes it. */
@IdempotentTest
class InterceptorsTest {
    @Inject
    Counter counter;

    @Inject
    Decorated decorated;

    @Inject
    SelfIntercepted selfIntercepted;

    @Inject
    OpeningHours hours;

    @Inject
    Visitor visitor;

    /** Returns "closed" in a method's place, until the test opens. */
    @ApplicationScoped
    static class OpeningHours {
        private volatile boolean isOpen;

        void setOpen(boolean isOpen) {
            this.isOpen = isOpen;
        }

        Object proceedIfOpen(InvocationContext invocation) throws Exception {
            return isOpen ? invocation.proceed() : "closed";
        }

        boolean isOpen() {
            return isOpen;
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface WhileOpen {}

    @WhileOpen
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    static class WhileOpenInterceptor {
        @Inject
        OpeningHours hours;

        @AroundInvoke
        Object intercept(InvocationContext invocation) throws Exception {
            return hours.proceedIfOpen(invocation);
        }
    }

    @ApplicationScoped
    static class Counter {
        @StaffOnly
        @Transactional
        @Idempotent(name = "staff-only", key = "#{order}")
        public UUID discount(String order) {
            return UUID.randomUUID();
        }

        @WhileOpen
        @Transactional
        @Idempotent(name = "intercepted", key = "#{order}")
        public String serve(String order) {
            return "served";
        }
    }

    public interface Service {
        String serve(String order);
    }

    @ApplicationScoped
    static class Decorated implements Service {
        @Override
        @Transactional
        @Idempotent(name = "decorated", key = "#{order}")
        public String serve(String order) {
            return "served";
        }
    }

    @Decorator
    @Priority(Interceptor.Priority.APPLICATION)
    static class WhileOpenDecorator implements Service {
        @Inject
        @Delegate
        Service service;

        @Inject
        OpeningHours hours;

        @Inject
        IdempotencyContext context;

        @Override
        public String serve(String order) {
            if (hours.isOpen()) {
                return service.serve(order);
            }
            if (order.equals("marked")) {
                context.markNotDone();
            }
            return "closed";
        }
    }

    @ApplicationScoped
    static class SelfIntercepted {
        @Inject
        OpeningHours hours;

        @AroundInvoke
        Object intercept(InvocationContext invocation) throws Exception {
            return hours.proceedIfOpen(invocation);
        }

        @Transactional
        @Idempotent(name = "self-intercepted", key = "#{order}")
        public String serve(String order) {
            return "served";
        }
    }

    @Test
    void interceptorBeforeTheLibrary_checksDuplicates() {
        visitor.setStaff(true);
        UUID first = counter.discount("SO-1");
        assertEquals(first, counter.discount("SO-1"));
        assertNotEquals(first, counter.discount("SO-2"));

        visitor.setStaff(false);
        assertThrows(SecurityException.class, () -> counter.discount("SO-1"));
    }

    @Test
    void interceptorAfterTheLibrary_doesNotRunForDuplicates() {
        hours.setOpen(true);
        counter.serve("SO-1");

        hours.setOpen(false);
        assertEquals("served", counter.serve("SO-1"));
    }

    @Test
    void resultOfAnInterceptorWithAPriority_isNotStored() {
        assertEquals("served", retryAfterOpening(counter::serve, "SO-1"));
    }

    @Test
    void resultOfADecorator_isStored() {
        assertEquals("closed", retryAfterOpening(decorated::serve, "SO-1"));
    }

    @Test
    void resultOfADecorator_isNotStoredAfterMarkNotDone() {
        assertEquals("served", retryAfterOpening(decorated::serve, "marked"));
    }

    @Test
    void resultOfTheBeansOwnInterceptorMethod_isStored() {
        assertEquals("closed", retryAfterOpening(selfIntercepted::serve, "SO-1"));
    }

    private String retryAfterOpening(UnaryOperator<String> method, String order) {
        assertEquals("closed", method.apply(order));
        hours.setOpen(true);
        return method.apply(order);
    }
}
