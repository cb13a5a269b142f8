// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ejb;

import jakarta.ejb.ApplicationException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** Finds no user, because every caller is a guest. */
@Stateless
public class Users {
    /** Rolls back as a {@code NoResultException} would, but the server logs no stack trace. */
    @ApplicationException(rollback = true)
    public static class UnknownUserException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public String findCurrent() {
        throw new UnknownUserException();
    }
}
