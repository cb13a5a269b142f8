// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Payload;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.executable.ExecutableType;
import jakarta.validation.executable.ValidateOnExecution;

import io.idempotent.Idempotent;
import io.idempotent.testkit.Deliveries;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@IdempotentTest
class ValidationTest {
    @Inject
    Desk desk;

    @Test
    void invalidParameter_isRejected_andReleasesTheKey() throws Exception {
        assertThatThrownBy(() -> desk.book("B-1", new Amount(0, "EUR")))
                .isInstanceOf(ConstraintViolationException.class)
                .hasMessageContaining("cents");

        Deliveries.assertOnce(() -> desk.book("B-1", new Amount(5, "EUR")), desk::booked);
    }

    @Test
    void validatorsAreInjected_andCanBeInjected(Validator validator) {
        assertThat(validator.validate(new Amount(5, "EUR"))).isEmpty();
        assertThat(desk.validator().validate(new Amount(5, "CHF"))).hasSize(1);
    }

    @Test
    void constraintsOfInterfacesResultsAndConstructors_apply(Basket basket, Instance<Greeter> greeter) {
        assertThatThrownBy(() -> basket.add(List.of(" "))).isInstanceOf(ConstraintViolationException.class);
        assertThatThrownBy(desk::find).isInstanceOf(ConstraintViolationException.class);
        assertThatThrownBy(greeter::get).isInstanceOf(ConstraintViolationException.class);
    }

    @Test
    void getters_areValidatedOnlyOnRequest() {
        assertThat(desk.getOwner()).isNull();
        assertThatThrownBy(desk::getClerk).isInstanceOf(ConstraintViolationException.class);
        assertThat(desk.unchecked(null)).isNull();
    }

    @Test
    void beansThatCannotBeValidated_stillRun(Closed closed, Misdeclared misdeclared) {
        assertThat(closed.echo(null)).isNull();
        assertThat(misdeclared.echo(null)).isNull();
    }

    record Amount(@DecimalMin("1") int cents, @ShopCurrency String currency) {}

    @Constraint(validatedBy = CurrencyCheck.class)
    @Retention(RetentionPolicy.RUNTIME)
    @interface ShopCurrency {
        String message() default "is not the shop's currency";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    static class CurrencyCheck implements ConstraintValidator<ShopCurrency, String> {
        @Inject
        @ConfigProperty(name = "shop.currency")
        String currency;

        @Override
        public boolean isValid(String value, ConstraintValidatorContext context) {
            return value.equals(currency);
        }
    }

    @ApplicationScoped
    static class Desk {
        private final AtomicInteger booked = new AtomicInteger();

        @Inject
        Validator validator;

        @Transactional
        @Idempotent(
                name = "book",
                key = "#{id}",
                payload = {})
        public void book(String id, @Valid Amount amount) {
            booked.incrementAndGet();
        }

        public @NotNull String find() {
            return null;
        }

        public @NotNull String getOwner() {
            return null;
        }

        @ValidateOnExecution
        public @NotNull String getClerk() {
            return null;
        }

        @ValidateOnExecution(type = ExecutableType.NONE)
        public String unchecked(@NotNull String text) {
            return text;
        }

        int booked() {
            return booked.get();
        }

        Validator validator() {
            return validator;
        }
    }

    interface Basket {
        void add(List<@NotBlank String> articles);
    }

    @SessionScoped
    static class SessionBasket implements Basket, Serializable {
        private static final long serialVersionUID = 1L;

        @Override
        public void add(List<String> articles) {}
    }

    @Dependent
    static class Greeter {
        @Inject
        Greeter(@NotBlank @ConfigProperty(name = "greeting", defaultValue = " ") String greeting) {}
    }

    @Dependent
    static final class Closed {
        String echo(@NotNull String text) {
            return text;
        }
    }

    interface Echo {
        String echo(String text);
    }

    /** An overriding method must not add constraints to its parameters. */
    @Dependent
    static class Misdeclared implements Echo {
        @Override
        public String echo(@NotNull String text) {
            return text;
        }
    }
}
