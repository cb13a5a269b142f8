// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.EJB;

/** The attribute of a subclass does not apply to the methods that it inherits from here. */
public abstract class AbstractFacade<T> {
    @EJB
    Books books;

    public void bookInherited(T order) {
        books.book(String.valueOf(order));
    }

    public abstract void bookOverridden(T order);
}
