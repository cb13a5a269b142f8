// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.logins;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The users that every login knows. */
public enum Account {
    ANN,
    BOB;

    public static Optional<Account> withPassword(String password) {
        return Stream.of(values())
                .filter(account -> account.password().equals(password))
                .findFirst();
    }

    public String userName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String password() {
        return "password-of-" + userName();
    }

    public Set<String> roles() {
        return this == ANN ? Set.of(OrderResource.CUSTOMER, InvoiceResource.OPERATOR) : Set.of(OrderResource.CUSTOMER);
    }
}
