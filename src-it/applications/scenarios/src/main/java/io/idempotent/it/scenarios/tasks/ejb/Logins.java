// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ejb;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.spi.PrincipalResolver;

/** Asks an EJB for the user. The EJB throws for a guest, so it must stay out of the caller's transaction. */
@ApplicationScoped
public class Logins implements PrincipalResolver {
    @Inject
    Users users;

    @Override
    public Optional<String> principal() {
        try {
            return Optional.of(users.findCurrent());
        } catch (Users.UnknownUserException guest) {
            return Optional.empty();
        }
    }
}
