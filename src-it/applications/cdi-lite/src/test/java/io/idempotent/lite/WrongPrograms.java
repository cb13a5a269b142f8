// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.lite;

import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.annotation.JsonbTransient;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;

/** Programs that must not be built. */
final class WrongPrograms {
    private WrongPrograms() {}

    @ApplicationScoped
    static class Static {
        @Idempotent(key = "#{order}")
        public static void settle(String order) {}
    }

    @ApplicationScoped
    static class Keys {
        @Idempotent
        public void pay(String order) {}

        @Idempotent(
                key = "#{oder}",
                lease = "soon",
                payload = {})
        public Future<String> settle(String order) {
            throw new UnsupportedOperationException();
        }

        @Idempotent(key = "#order")
        public void close(String order) {}
    }

    /** A welcome bonus is one for each caller; a payment is not. */
    @ApplicationScoped
    static class Constant {
        @Idempotent(key = "the payment")
        public void pay(String order) {}

        @Idempotent(
                key = "welcome bonus",
                includePrincipal = true,
                payload = {})
        public void greet(String order) {}
    }

    /** Calls an object that no container has made. */
    @ApplicationScoped
    static class Making {
        public void pay(String order) {
            new Program.WholeDesk().book(order);
        }
    }

    interface Payable {
        @Idempotent(key = "#{order}")
        default void pay(String order) {}
    }

    @ApplicationScoped
    static class Implementing implements Payable {}

    abstract static class Base {
        @Idempotent(key = "#{order}")
        public void pay(String order) {}
    }

    @ApplicationScoped
    static class Overriding extends Base {
        @Override
        public void pay(String order) {
            super.pay(order);
        }
    }

    @ApplicationScoped
    static class Durable {
        @Idempotent(key = "#{order}", durability = Durability.DURABLE)
        public void pay(String order) {}
    }

    /** Its constructor would change the number again in a replay. */
    public record Prefixed(String number) {
        public Prefixed {
            number = "R-" + number;
        }
    }

    public static class Secretive {
        @JsonbTransient
        public String pin = UUID.randomUUID().toString();
    }

    @ApplicationScoped
    static class Results {
        @Idempotent(key = "#{order}")
        public Prefixed prefixed(String order) {
            return new Prefixed(order);
        }

        @Idempotent(key = "#{order}")
        public Secretive secretive(String order) {
            return new Secretive();
        }

        @Idempotent(key = "#{order}", whenSucceeded = WhenSucceeded.REJECT)
        public Secretive givenOnce(String order) {
            return new Secretive();
        }

        @Idempotent(key = "#{order}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public Callable<String> anything(String order) {
            return () -> order;
        }
    }
}
