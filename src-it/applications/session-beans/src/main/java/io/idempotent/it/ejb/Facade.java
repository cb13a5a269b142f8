// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** Has its transaction attribute on the class. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class Facade extends AbstractFacade<String> {
    @Override
    public void bookOverridden(String order) {
        books.book(order);
    }
}
